import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { importConfigs, isConfig } from './read-configs.ts';

const files = buildBundle(
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100').kubeVip('10.0.0.101').build(),
  { language: 'en' },
)
  .files.map(({ path, content }) => ({ file: path, text: content }))
  .filter((each) => isConfig(each));

const odd = fc.oneof(
  fc.constantFrom('', '0', '-1', '99999', '1e99', '3.5', '4294967296', '300000000h', '10.0.0.300'),
  fc.constantFrom('"', '{', '}', ']', '#', '::', '%', '../..', '__proto__', '\0', '\u202e', '名前'),
  fc.constant('x'.repeat(600)),
);

/** A file with some words replaced, and sometimes truncated. */
const spoilt = fc
  .record({
    file: fc.constantFrom(...files),
    words: fc.array(fc.tuple(fc.nat(400), odd), { minLength: 1, maxLength: 6 }),
    end: fc.option(fc.nat(3_000)),
  })
  .map(({ file, words, end }) => {
    const parts = file.text.split(/(\s+)/);
    for (const [at, word] of words) parts[(2 * at) % parts.length] = word;
    return { file: file.file, text: parts.join('').slice(0, end ?? undefined) };
  });

it('any config files give a valid design or a reason', async () => {
  await fc.assert(
    fc.property(fc.array(spoilt, { minLength: 1, maxLength: 4 }), async (given) => {
      const { result } = await importConfigs(given);
      fc.pre(result.ok);
      const kept: unknown = JSON.parse(JSON.stringify(result.design.topology));
      expect(parseTopology(kept).ok).toBe(true);
    }),
  );
});
