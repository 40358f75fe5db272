import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import { kubeVipManifest } from '../../bundle/shell/remote.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { planWithTexts, withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

const kubeVipDesigns = fc
  .record({
    zones: fc.constantFrom(2, 3),
    masters: fc.constantFrom(3, 5),
    workers: fc.nat(2),
    isStacked: fc.boolean(),
    encryptSecrets: fc.boolean(),
    kubernetesVersion: fc.constantFrom('1.33.4', '1.34.1'),
  })
  .map(({ zones, masters, workers, isStacked, ...cluster }) => {
    const bare = topology().zones(zones).cluster(cluster);
    const nodes = isStacked ? bare.stacked(masters) : bare.controlPlanes(masters).externalEtcd(3);
    return withAddressesByName(nodes.workers(workers).kubeVip('10.0.0.100').build());
  });

/**
 * Rules for procedures: if one contains `command`, its “Run” part must match `run`, and its
 * “Verify” part `check`.
 */
const duties: readonly (readonly [command: RegExp, run: RegExp, check: RegExp])[] = [
  [/mkdir -p \S+\/stopped/, /mv \S+kube-vip.* mv \S+kube-apiserver/, /--raw \/readyz/],
  [/upgrade apply/, /upgrade apply.*kube-vip.*spread-dns\.sh/s, /--raw \/readyz/],
  [/master-\d '[^']*kubeadm reset/, /kube-vip.*kubeadm reset/, /--raw \/readyz/],
  [
    /(?:master|worker)-\d (?:'.*poweroff|\S+join\.sh)/,
    /label-nodes\.sh.*spread-dns\.sh/s,
    /label-nodes\.sh/,
  ],
];

it('includes kube-vip, the endpoint, the labels and CoreDNS in every procedure that needs them', async () => {
  const reached = duties.map(() => countCases(2));
  await fc.assert(
    fc.property(kubeVipDesigns, kubeVipDesigns, (from, to) => {
      const { files } = buildDesignBundle(from, 'en');
      const runbook = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';
      // Skips the installation's join steps, because one later step labels the nodes and spreads
      // CoreDNS for all of them.
      const chapters = runbook
        .split(/^## /m)
        .filter((chapter) => !/^Step \d+: (?:Add master|Workers)/.test(chapter))
        .map((chapter) => {
          const [title = '', run = '', check = ''] = chapter.split(/^### /m);
          return { title, run, check };
        });
      const { plan, steps } = planWithTexts(from, to);
      const procedures = [...chapters, ...plan.steps.flatMap(({ kind }) => steps(kind))];
      for (const [at, [command, run, check]] of duties.entries()) {
        const concerned = procedures.filter((each) => command.test(each.run));
        if (concerned.length > 0) reached[at]?.(from);
        const failing = concerned.filter((each) => !run.test(each.run) || !check.test(each.check));
        expect(failing.map(({ title }) => title)).toEqual([]);
      }
      // install.sh must not touch the active kube-vip manifest, or a new run of setup.sh could
      // restart kube-vip on a running master.
      const installers = files.filter(({ path }) => /\/install(?:-functions)?\.sh$/.test(path));
      expect(installers.filter(({ content }) => content.includes(kubeVipManifest))).toEqual([]);
    }),
    { numRuns: 20 },
  );
});
