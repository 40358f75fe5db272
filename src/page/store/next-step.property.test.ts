import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import { componentKinds, endpointKinds } from '../../design/model/topology.ts';
import { clickPalette, followSteps } from './follow-steps.ts';
import { itemKind, paletteItems } from './place-item.ts';

it('leads from each set of parts to an API that works', () => {
  const parts = paletteItems.filter(({ make }) => make === 'component' || make === 'endpoint');
  expect(parts).toHaveLength(componentKinds.length + endpointKinds.length);
  for (let set = 0; set < 2 ** parts.length; set += 1) {
    const chosen = parts.filter((_, at) => Math.floor(set / 2 ** at) % 2 === 1);
    const { intact, steps } = followSteps(clickPalette(chosen));
    expect(intact.api, `${chosen.map(itemKind).join(', ')} → ${steps.join(', ')}`).not.toBe(
      'unavailable',
    );
  }
});

it('leads on after any clicks in the palette and any deletion', () => {
  fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...paletteItems), { minLength: 1, maxLength: 10 }),
      fc.array(fc.nat(), { maxLength: 3 }),
      (items, deletions) => {
        let { topology } = clickPalette(items);
        for (const at of deletions) {
          const { links, components, endpoints } = topology;
          const all = [...links, ...components, ...endpoints];
          const id = all[at % all.length]?.id;
          if (id === undefined) break;
          const result = applyCommand(topology, { type: 'remove', ids: [id] });
          if (result.ok) topology = result.topology;
        }
        expect(followSteps({ topology }).intact.api).not.toBe('unavailable');
      },
    ),
  );
});
