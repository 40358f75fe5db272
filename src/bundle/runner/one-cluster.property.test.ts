import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SiteHost } from '../../design/site/site.ts';
import {
  shopDesign,
  hostsWithHarmCheck,
  installedHosts,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';

const anyNumber = fc.noBias(fc.nat(999));
/** Generates one run of `setup.sh`: its options, and the hosts that are reinstalled after it. */
const start = fc.record({
  flag: fc.constantFrom('', '--from', '--from', '--to', '--undo', '--undo', '--reset', '--adopt'),
  step: anyNumber,
  calls: fc.option(fc.noBias(fc.integer({ min: 1, max: 120 })), { nil: undefined, freq: 2 }),
  wiped: fc.array(anyNumber, { maxLength: 2 }),
});
const stories = fc.noBias(
  fc.record({ external: fc.boolean(), starts: fc.array(start, { minLength: 2, maxLength: 3 }) }),
);

/**
 * Predicts from the hosts' state why `setup.sh` cannot finish the cluster, as a phrase that it must
 * print. Undefined if it can finish.
 */
function expectedStopReason({ site, read }: SimulatedHosts): string | undefined {
  const hostsWithFile = (file: string) =>
    site.hosts.filter(({ name }) => read(`${name}/${file}`) !== undefined);
  const data = ['etc/kubernetes/kubelet.conf', 'var/lib/etcd/member/keys'].flatMap(hostsWithFile);
  if (data.length === 0) return undefined;
  const voters = site.hosts.filter(({ name }) => read(`cluster/member.${name}`) !== undefined);
  const up = hostsWithFile('var/lib/etcd/member/db').filter((at) => voters.includes(at));
  if (hostsWithFile('master').length === 0 || 2 * up.length <= voters.length) return 'the restore';
  // Detects a rollback that was interrupted after the etcd member was removed, but before the host
  // was marked.
  const isUnmarked = ({ name }: SiteHost) =>
    read(`${name}/etc/quorate/unfinished-joined`) === undefined;
  if (hostsWithFile('stacked').some((at) => !voters.includes(at) && isUnmarked(at)))
    return 'has failed';
  return site.externalClusters.length > 0 && up.length < 3 ? 'Replace an etcd member' : undefined;
}

function unfinishedNodesAndSteps({ site, read, steps, setup }: SimulatedHosts): string[] {
  const authority = `BEGIN ${read('cluster/api')}`;
  return [
    ...[...site.controlPlanes, ...site.workers]
      .map(({ name }) => name)
      .filter((name) => read(`${name}/etc/kubernetes/pki/ca.crt`) !== authority),
    // Skips the check of “Test pods”, because the next step deletes those pods.
    ...steps
      .filter(
        ({ title, number }) =>
          !title.includes('Test pods') && setup(['--check', number]).status !== 0,
      )
      .map(({ title }) => title),
  ];
}

const reached = { finished: 0, stopped: 0, interrupted: 0 };

const sampled = await fc.sample(stories, { numRuns: 8 });

// Each generated sequence of runs takes seconds, so each is a separate test with its own time
// limit.
it.each(sampled)('ends with one cluster or with the cause: %j', (story) => {
  const design = shopDesign(story.external ? 2 : 3, 1, story.external);
  // The first run has no flag. Without an interruption, it is the same installation in every story.
  const isInstalled = story.starts[0]?.calls === undefined;
  const hosts = isInstalled ? installedHosts(design) : hostsWithHarmCheck(design);
  const names = hosts.site.hosts.map(({ name }) => name);
  for (const [at, { flag: chosen, step, calls, wiped }] of story.starts.entries()) {
    const flag = at === 0 ? '' : chosen;
    const number = /from|to|undo/.test(flag) ? String(step % hosts.steps.length) : '';
    const input = /undo|reset|adopt/.test(flag) ? 'shop\n' : 'yes\nyes\n';
    if (at > 0 || !isInstalled) {
      const { said } = hosts.setup([flag, number].filter(Boolean), { input, calls });
      if (said.includes('Cannot log in as root')) reached.interrupted += 1;
    }
    for (const each of wiped) hosts.wipe(names[each % names.length] ?? '');
  }
  const obstacle = expectedStopReason(hosts);
  const { status, said } = hosts.setup([], { input: 'yes\nyes\n' });
  reached[obstacle === undefined ? 'finished' : 'stopped'] += 1;
  expect(said).toContain(obstacle ?? 'Done in');
  expect({
    status,
    harm: hosts.read('harm'),
    missing: status === 0 ? unfinishedNodesAndSteps(hosts) : [],
  }).toEqual({
    status: obstacle === undefined ? 0 : 1,
    missing: [],
  });
});

it('has met interruptions, and both ends, often enough', () => {
  expect(Object.entries(reached).filter(([, count]) => count < 2)).toEqual([]);
});
