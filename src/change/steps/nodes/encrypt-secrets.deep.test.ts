import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';
import type { Cluster, Topology } from '../../../design/model/topology.ts';

const own = { name: 'encryption-provider-config', value: '/etc/own/keys.yaml' };

function designWith(cluster: Partial<Cluster> = {}): Topology {
  const stacked = stackedDesign(3);
  return { ...stacked, cluster: { ...stacked.cluster, ...cluster } };
}

const install = 'Install the files of the target design';
const restart = 'Restart the control plane with its new settings';

it('gives every API server the key before one encrypts with it', () => {
  const { titles, steps } = planWithTexts(designWith(), designWith({ encryptSecrets: true }));
  expect(titles.slice(1)).toEqual([
    install,
    'Create the encryption key for Secrets',
    restart,
    'Encrypt all Secrets',
  ]);
  expect(steps('prepare-keys')[0]?.run).toContain('encryption.sh prepare');
  const run = steps('encrypt-secrets')[0]?.run ?? '';
  const order = ['encryption.sh encrypt', 'kubernetes/stopped', 'kubectl replace'].map((each) =>
    run.indexOf(each),
  );
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(order).not.toContain(-1);
});

it('writes Secrets in plain text before the API servers lose the key', () => {
  const { titles, steps } = planWithTexts(designWith({ encryptSecrets: true }), designWith());
  expect(titles.slice(1)).toEqual(['Store Secrets without encryption', install, restart]);
  const run = steps('decrypt-secrets')[0]?.run ?? '';
  expect(run.indexOf('encryption.sh decrypt')).toBeLessThan(run.indexOf('kubectl replace'));
  expect(steps('decrypt-secrets')[0]?.check).toContain('exit found');
});

it('keeps Secrets readable when the key moves to another file', () => {
  const { plan, titles, steps } = planWithTexts(
    designWith({ apiServerOptions: [own] }),
    designWith({ encryptSecrets: true }),
  );
  expect(titles.slice(1)).toEqual([
    'Store Secrets without encryption',
    install,
    'Create the encryption key for Secrets',
    restart,
    'Encrypt all Secrets',
  ]);
  expect(steps('decrypt-secrets')[0]?.run).toContain('In `/etc/own/keys.yaml` on every master');
  expect(steps('decrypt-secrets')[0]?.run).not.toContain('encryption.sh');
  const step = plan.steps.find(({ kind }) => kind === 'decrypt-secrets');
  expect(new Set(step?.changes.flatMap(({ files }) => files))).toEqual(new Set([own.value]));
});

it('saves the file after each change of the keys, before an API server reads it', () => {
  const [on, off] = [designWith({ encryptSecrets: true }), designWith()];
  const lines = [planWithTexts(on, off), planWithTexts(off, on)]
    .flatMap(({ plan }) => plan.steps.flatMap(({ run, undo }) => [...run, ...undo]))
    .flatMap((item) => ('commands' in item ? item.commands : []));
  const runbook = buildBundle(on, { language: 'en' }).files.find(
    ({ path }) => path === 'RUNBOOK.md',
  );
  lines.push(...(runbook?.content.split('## Change the key for Secrets')[1]?.split('\n') ?? []));
  const next = lines.filter((_, at) => /encryption\.sh [a-z-]+'/.test(lines[at - 1] ?? ''));
  expect(next.map((line) => line.slice(0, 28))).toEqual(
    Array.from({ length: 8 }, () => 'save_as "private/encryption-'),
  );
});

it('says that the API of a single master does not respond for a while', () => {
  const one = stackedDesign(1);
  const to = structuredClone(one);
  to.cluster.encryptSecrets = true;
  const { plan } = planWithTexts(one, to);
  const losing = plan.steps.filter(({ losesApi }) => losesApi).map(({ kind }) => kind);
  expect(losing).toEqual(['restart-masters', 'encrypt-secrets']);
});
