import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { languages } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { svgMarkup } from '../../../format/svg-element.ts';
import { isWorkerOnlyHost } from '../../../picture/mermaid/hosts.ts';
import { arbitraryDesign } from '../../../testing/generators/arbitrary-design.ts';
import { arbitraryTopology } from '../../../testing/generators/arbitrary-topology.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import {
  drawnSvgTexts,
  hiddenValuesIn,
  tracedValuesIn,
  withTracedValues,
} from '../../../testing/outputs/hidden-values.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { severitiesByElement } from '../../store/severities.ts';
import { assessDesign } from '../jobs/assess.ts';
import { drawForEmbed } from './embed-drawing.ts';
import { decodeSnapshot, snapshotDrawing, snapshotViewIn } from './embed-snapshot.ts';
import { verdictForEmbed } from './embed-verdict.ts';
import { embedTitle, encodeSnapshot } from './encode-snapshot.ts';

const assess = (design: Topology) => runToEnd(assessDesign({ topology: design, revision: 0 }));
const anyParts = fc.record({
  addresses: fc.boolean(),
  notes: fc.boolean(),
  workers: fc.boolean(),
  legend: fc.boolean(),
  ports: fc.boolean(),
});
const looks = (['light', 'dark'] as const).flatMap((theme) =>
  [false, true].map((isUpright) => ({ theme, isUpright })),
);

it('shows the drawing and the verdict of the whole design', async () => {
  const designs = fc.oneof(ordinaryDesign, arbitraryDesign, arbitraryTopology());
  await fc.assert(
    fc.property(designs, anyParts, (design, parts) => {
      const [index, assessment] = [indexTopology(design), assess(design)];
      const severityOf = severitiesByElement(assessment.diagnostics);
      const snapshot = decodeSnapshot(encodeSnapshot(design, assessment, parts))!;
      for (const language of languages) {
        const { verdict } = snapshotViewIn(snapshot, language);
        const { said, counts } = verdictForEmbed(assessment, language);
        const text = parts.addresses ? said?.text : verdict?.said?.text;
        expect(verdict).toEqual({ counts, said: said && { ...said, text } });
        for (const look of looks) {
          const whole = drawForEmbed(index, severityOf, { ...parts, ...look, language });
          expect(snapshotDrawing(snapshot, language, look)).toEqual(whole);
        }
      }
    }),
    { numRuns: 8, endOnFailure: true },
  );
});

it('holds no value that it does not show', async () => {
  await fc.assert(
    fc.property(ordinaryDesign.map(withTracedValues), anyParts, (design, parts) => {
      const word = encodeSnapshot(design, assess(design), parts);
      const shown = decodeSnapshot(word)!.views.flatMap(({ title, verdict, wide, upright }) => [
        title,
        verdict?.said?.text,
        ...[wide, upright].map(({ picture }) => drawnSvgTexts(svgMarkup(picture))),
      ]);
      expect(hiddenValuesIn(word, shown.join('\n'))).toEqual([]);
      const all = hiddenValuesIn(word, '');
      expect(all).not.toContain(design.cluster.sshUser);
      expect(all.includes(design.notes![0]!.text)).toBe(parts.notes);
      expect(all.some((value) => value.startsWith('10.77.'))).toBe(parts.addresses);
    }),
    { numRuns: 10, endOnFailure: true },
  );
});

it('holds neither the name nor the verdict without “Title and verdict”', async () => {
  await fc.assert(
    fc.property(ordinaryDesign, anyParts, (plain, parts) => {
      const design = { ...plain, metadata: { ...plain.metadata, name: 'merger' } };
      const [choices, assessment] = [{ ...parts, title: false }, assess(design)];
      const word = encodeSnapshot(design, assessment, choices);
      expect(JSON.stringify(decodeSnapshot(word))).not.toMatch(/merger|verdict|severity/);
      expect(embedTitle(design, 'en', choices)).toBe('Control plane');
      // Nothing at all depends on the name or on the result of the check.
      expect(word).toBe(encodeSnapshot(plain, assess(topology().build()), choices));
    }),
    { numRuns: 10, endOnFailure: true },
  );
});

it('holds nothing of the workers or the DNS suffix if the picture omits them', async () => {
  await fc.assert(
    fc.property(ordinaryDesign.map(withTracedValues), anyParts, (design, parts) => {
      const choices = { ...parts, title: false, workers: false, legend: false };
      const held = JSON.stringify(decodeSnapshot(encodeSnapshot(design, assess(design), choices)));
      const index = indexTopology(design);
      const workers = design.hosts.filter((host) => isWorkerOnlyHost(index, host));
      const hidden = workers.flatMap(({ name }) => tracedValuesIn(name));
      expect(hidden).not.toEqual([]);
      expect(hidden.filter((value) => held.includes(value))).toEqual([]);
    }),
    { numRuns: 10, endOnFailure: true },
  );
});

it('masks secrets and hidden addresses in the title and the verdict', async () => {
  const design = (await fc.sample(ordinaryDesign, { numRuns: 1, seed: 1 }))[0]!;
  const hosts = design.hosts.map((host, at) => ({ ...host, name: `10.77.0.${at + 1}` }));
  const metadata = { ...design.metadata, name: 'prod 10.77.0.0/24 password: hunter2' };
  const [onlyMaster] = design.components.filter(({ kind }) => kind === 'control-plane');
  const components = design.components.filter(
    (each) => each.kind !== 'control-plane' || each === onlyMaster,
  );
  const red = { ...design, metadata, hosts, components };
  const held = (addresses: boolean) =>
    JSON.stringify(
      decodeSnapshot(encodeSnapshot(red, assess(red), { addresses }))!.views.map(
        ({ title, verdict }) => [title, verdict],
      ),
    );
  expect(held(true)).toMatch(/10\.77\.0\.[1-9]/);
  expect(held(true)).not.toContain('hunter2');
  expect(held(false)).not.toContain('10.77.');
});
