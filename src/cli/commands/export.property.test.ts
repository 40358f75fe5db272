import { rmSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDesignNotes } from '../../design/model/notes.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import {
  arbitraryLikelyDesign,
  designWithInstaller,
  withTcpChecks,
} from '../../testing/generators/arbitrary-installer.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { withAcceptedRisk } from '../../testing/designs/accepted-risk.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const runs = (count: number) => ({
  numRuns: Number(process.env['QUORATE_FC_RUNS'] ?? count),
  endOnFailure: true,
});
const designs = fc.oneof(
  arbitrarySoundDesign,
  arbitraryLikelyDesign,
  fc
    .tuple(fc.constantFrom(...installerIds), arbitraryLikelyDesign.map(withTcpChecks))
    .map(([installer, design]) => designWithInstaller(installer, design)),
);
const flags = ['', '--config-files', '--install-scripts'];

/** Exports `design` from `design.json` to a new `output`. */
function exportAnew(design: Topology, output: string, flag: string) {
  rmSync(output, { recursive: true, force: true });
  writeFileSync('design.json', writeDocument(design));
  return runCli(`export design.json -o ${output} ${flag}`);
}

const withCluster = (design: Topology, patch: Partial<Topology['cluster']>): Topology => ({
  ...design,
  cluster: { ...design.cluster, ...patch },
});

/** Edits that the configs show, and edits that they do not. */
const edits: readonly ((design: Topology) => Topology)[] = [
  (design) => withCluster(design, { sshUser: 'edited' }),
  (design) => withCluster(design, { apiServerPort: 7443 }),
  (design) => withDesignNotes(design, [{ id: 'note-edited', text: 'Edited' }]),
  (design) => ({
    ...design,
    etcdClusters: design.etcdClusters.map((each) => ({ ...each, backupTarget: '/mnt/edited' })),
  }),
  (design) => ({
    ...design,
    hosts: design.hosts.map((each) => ({ ...each, failureDomain: design.hosts[0]!.failureDomain })),
  }),
  (design) => ({
    ...design,
    hosts: design.hosts.map((each, at) => (at === 0 ? { ...each, addresses: ['10.9.9.9'] } : each)),
  }),
];

it('exits with the code of check, and then says not to install the files', async () => {
  const mixed = fc.oneof(designs, ordinaryDesign.map(withAcceptedRisk));
  const [passing, failing] = [countCases(3), countCases(3)];
  await fc.assert(
    fc.property(mixed, fc.constantFrom(...flags), async (design, flag) => {
      const { status, err } = await exportAnew(design, 'status.zip', flag);
      const checked = await runCli('check design.json --format json');
      const hasErrors = JSON.parse(checked.out).counts.error > 0;
      (hasErrors ? failing : passing)(design);
      expect([status, err.includes('Do not install these files. The design has')]).toEqual([
        checked.status,
        hasErrors,
      ]);
    }),
    runs(12),
  );
});

it('passes diff while it is fresh, and fails it after any edit of the design', async () => {
  const outputs = ['out', 'out.zip'].flatMap((output) => flags.map((flag) => ({ output, flag })));
  const oneForEach = { minLength: edits.length, maxLength: edits.length };
  // Each edit gets a design and a kind of export of its own.
  await fc.assert(
    fc.property(
      fc.noBias(fc.array(designs, oneForEach)),
      fc.shuffledSubarray(outputs, oneForEach),
      async (all, exports) => {
        const edited = all.map((design, at) => writeDocument(edits[at]!(design)));
        fc.pre(all.every((design, at) => edited[at] !== writeDocument(design)));
        for (const [at, { output, flag }] of exports.entries()) {
          await exportAnew(all[at]!, output, flag);
          expect(await runCli(`diff design.json ${output}`)).toMatchObject({
            status: 0,
            out: expect.stringMatching(/No differences\n$/),
          });
          writeFileSync('design.json', edited[at]!);
          const { status, out } = await runCli(`diff design.json ${output}`);
          expect(status).toBe(1);
          expect(out).toMatch(/^\d+ changes?\b[^]*out of date/m);
          expect(out).not.toContain('No differences');
        }
      },
    ),
    runs(1),
  );
});
