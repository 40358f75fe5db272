import { expect, it } from 'vitest';
import { neutralSketch, typeAddress } from '../../../testing/designs/sketch.ts';

it.each(['192。168。50。42', '192。168。50。42/23'])(
  'reads the Chinese full stops in %s',
  (text) => {
    const design = neutralSketch('zone', ['fra']);
    const { id } = design.hosts[0]!;
    expect(typeAddress(design, id, text)).toEqual(
      typeAddress(design, id, text.replaceAll('。', '.')),
    );
  },
);
