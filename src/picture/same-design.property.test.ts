import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDeviceCards } from '../design/graph/device-cards.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { hasChosenAddress } from '../design/model/schema/endpoint-traits.ts';
import { type Topology, topologySchema } from '../design/model/topology.ts';
import { quotedLabel } from '../format/mermaid-label.ts';
import { svgMarkup } from '../format/svg-element.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { judge } from '../verdict/judge/judge.ts';
import { descriptionOf, drawPictureWithBoxes } from './drawn/draw-picture.ts';
import { captionOf } from './files/drawn/caption.ts';
import { drawView } from './mermaid/registry.ts';
import { listedPlaceholders, withOnlyPlaceholders } from '../testing/designs/placeholders.ts';

/** Ordinary designs with hosts that have no role, and with examples among their addresses. */
const designs = fc
  .tuple(ordinaryDesign, fc.constantFrom(0, 1, 2, 14), fc.nat(3))
  .map(([built, others, step]): Topology => {
    const hosts = Array.from({ length: others }, (_, n) => ({ id: `jump${n}`, name: `jump${n}` }));
    const design = topologySchema.parse({ ...built, hosts: [...built.hosts, ...hosts] });
    const addresses = [
      ...design.endpoints.filter(hasChosenAddress).map(({ address }) => address),
      ...design.hosts.flatMap((host) => host.addresses),
    ];
    return withOnlyPlaceholders(
      design,
      addresses.filter((_, at) => at % step === 0),
    );
  });

it('shows the same hosts and the same verdict in picture and Mermaid, and no example', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const index = indexTopology(design);
      const language = 'en';
      const caption = captionOf(index, { language });
      const { picture, areas } = drawPictureWithBoxes(index, {
        language,
        theme: 'light',
        ...caption,
      });
      const { text, shapes } = drawView(index, 'cluster', { language, caption, addresses: 'all' });

      const { hosts } = withDeviceCards(index).topology;
      expect(hosts.filter(({ id }) => !areas.has(id))).toEqual([]);
      const drawn = new Set([...shapes.values()].flatMap(({ elements }) => elements));
      const counts = Array.from(text.matchAll(/[[(]"?(\d+) (?:workers|hosts)/g), ([, n]) =>
        Number(n),
      );
      expect(hosts.filter(({ id }) => !drawn.has(id))).toHaveLength(
        counts.reduce((sum, n) => sum + n, 0),
      );

      const { sentence, colour } = judge(index);
      expect(caption.verdict).toContain(renderMessage(sentence, language));
      expect(descriptionOf(picture)).toContain(caption.verdict);
      expect(text).toContain(`\ntitle: "${caption.heading} · Cluster`);
      const [, label = '', look] = /^quorate-verdict\["(.*)"\]:::(\w+)$/m.exec(text) ?? [];
      expect(label.replaceAll('<br/>', ' ')).toBe(quotedLabel(caption.verdict).slice(1, -1));
      expect(look).toBe(colour);

      const printed = new Set((svgMarkup(picture) + text).match(/[\d.]{7,}/g));
      expect(listedPlaceholders(design).filter((each) => printed.has(each)) ?? []).toEqual([]);
    }),
    { numRuns: 60 },
  );
});
