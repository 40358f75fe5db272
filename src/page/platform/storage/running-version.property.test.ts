import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { emptyTopology, type Topology } from '../../../design/model/topology.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { importedPrefix, newVersion } from './new-version.ts';
import {
  knownRunningVersion,
  pastedVersion,
  runningCandidates,
  versionToCompare,
} from './running-version.ts';
import { saveExportAsVersion } from './save-export-as-version.ts';
import {
  answeredVersions,
  newestFirst,
  versionsToDelete,
  type StoredVersion,
} from './version-storage.ts';

/** The versions of one design. IndexedDB is left out, but the rules for each write are the real ones. */
class StoredVersions {
  readonly #records = new Map<string, StoredVersion>();
  #clock = 0;

  get all(): StoredVersion[] {
    return newestFirst([...this.#records.values()]);
  }

  list(): Promise<StoredVersion[]> {
    return Promise.resolve(this.all);
  }

  add(version: StoredVersion): Promise<void> {
    for (const { id } of versionsToDelete(this.all, version) ?? []) this.#records.delete(id);
    this.#records.set(version.id, { ...version, savedAt: (this.#clock += 1) });
    return Promise.resolve();
  }

  setRunning(running: StoredVersion, offered: readonly StoredVersion[]): void {
    for (const each of answeredVersions(this.all, running, offered))
      this.#records.set(each.id, each);
  }
}

const designs = ['a', 'b', 'c'].map((name) => emptyTopology(name));
const words = { name: '', note: '' };
const nameIn = ({ text }: StoredVersion): string => (JSON.parse(text) as Topology).metadata.name;

const saves = {
  import: (versions, design) =>
    versions.add({ ...newVersion('d', design, { ...words, origin: 'user' }), id: importedPrefix }),
  paste: (versions, design) => versions.add(pastedVersion('d', design, 'en')),
  save: (versions, design) => versions.add(newVersion('d', design, { ...words, origin: 'user' })),
  download: (versions, design) => saveExportAsVersion(versions, 'd', design),
} satisfies Record<string, (versions: StoredVersions, design: Topology) => Promise<void>>;

const events = fc.array(
  fc.oneof(
    fc.record({ edit: fc.constantFrom(...designs) }),
    fc.record({
      save: fc.constantFrom(...(['import', 'paste', 'save', 'download'] as const)),
      isDeployed: fc.boolean(),
    }),
    fc.record({ save: fc.constant('download' as const), isDeployed: fc.boolean() }),
    fc.constant('plan' as const),
  ),
  { minLength: 3, maxLength: 40, size: 'max' },
);

it('starts each plan from the running cluster or asks, and never asks twice in a row', async () => {
  const [silent, asked] = [countCases(30), countCases(30)];
  await fc.assert(
    fc.asyncProperty(events, async (story) => {
      const versions = new StoredVersions();
      let open = designs[0]!;
      /** What the hosts really run. Quorate sees no deployment. */
      let running = open.metadata.name;
      const plan = (): void => {
        const known = knownRunningVersion(versions.all);
        (known === undefined ? asked : silent)(story);
        expect([undefined, running]).toContain(known && nameIn(known));
        if (known !== undefined) return;
        const answer = runningCandidates(versions.all).find((each) => nameIn(each) === running);
        if (answer !== undefined) versions.setRunning(answer, versions.all);
        expect(knownRunningVersion(versions.all)?.id).toBe(answer?.id);
      };
      for (const event of story) {
        if (event === 'plan') plan();
        else if ('edit' in event) open = event.edit;
        else {
          await saves[event.save](versions, open);
          // An import or a pasted list describes the cluster as it is.
          if (event.isDeployed || ['import', 'paste'].includes(event.save))
            running = open.metadata.name;
        }
      }
    }),
    { numRuns: Math.max(300, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});

it('gives the same result for each order of the same saves', async () => {
  const save = fc.tuple(
    fc.constantFrom(...(['paste', 'save', 'download'] as const)),
    fc.constantFrom(...designs.slice(0, 2)),
  );
  const orders = fc
    .array(save, { minLength: 2, maxLength: 5 })
    .chain((all) =>
      fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
    );
  await fc.assert(
    fc.asyncProperty(orders, async (both) => {
      const [all] = both;
      const agree = all.every(([, design]) => design === all[0]![1]);
      const isKnown = agree && all.some(([kind]) => kind === 'paste');
      for (const order of both) {
        const versions = new StoredVersions();
        for (const [kind, design] of order) await saves[kind](versions, design);
        expect(knownRunningVersion(versions.all) !== undefined).toBe(isKnown);
      }
    }),
  );
});

it('keeps an answer while the same design is saved, but not after another tab saved another', async () => {
  const [a, b, c] = designs as [Topology, Topology, Topology];
  const versions = new StoredVersions();
  await saves.save(versions, a);
  await saves.download(versions, b);
  const offered = versions.all;
  versions.setRunning(offered[1]!, offered);
  await saves.download(versions, a);
  expect(knownRunningVersion(versions.all)?.id).toBe(offered[1]!.id);
  await saves.download(versions, c);
  versions.setRunning(offered[1]!, offered);
  expect(knownRunningVersion(versions.all)).toBeUndefined();
});

it('asks again after a rejected export is downloaded again, but lists it once', async () => {
  const [a, b] = designs as [Topology, Topology];
  const versions = new StoredVersions();
  await saves.paste(versions, a);
  await saves.download(versions, b);
  versions.setRunning(versions.all[1]!, versions.all);
  await saves.download(versions, b);
  expect(knownRunningVersion(versions.all)).toBeUndefined();
  expect(runningCandidates(versions.all).map(nameIn)).toEqual(['b', 'a']);
  expect(nameIn(versionToCompare(versions.all, designs[2]!)!)).toBe('a');
});

it('keeps the running export, however many follow', async () => {
  const versions = new StoredVersions();
  await saves.download(versions, designs[0]!);
  versions.setRunning(versions.all[0]!, versions.all);
  for (let at = 0; at < 20; at += 1) await saves.download(versions, emptyTopology(`draft ${at}`));
  expect(runningCandidates(versions.all).map(nameIn)).toContain('a');
});
