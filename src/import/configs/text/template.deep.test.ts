import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { unrenderedTemplateError } from './template.ts';

it.each(['{{ vip }}', '{% if vip %}', '${vip}', '$(vip)', '$VIP', '#VIP#'])(
  'finds the placeholder %s, also after many spaces',
  (mark) => {
    const fault = unrenderedTemplateError(
      `frontend kube\n  bind${' '.repeat(100_000)}${mark}:6443\n`,
    );
    expect(fault?.line).toBe(2);
    expect(fault && renderMessage(fault.message, 'en')).toContain(`with ${mark} instead`);
  },
);

it.each([' ', '\t', '{', '{%', '${', '$(', '%{'])(
  'reads a line of 100,000 “%s” in one pass',
  (text) => {
    expect(unrenderedTemplateError(`  bind :6443${text.repeat(100_000)}x\n`)).toBeUndefined();
  },
);
