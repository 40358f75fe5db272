import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  arbitraryInstaller,
  arbitraryLikelyDesign,
  designWithInstaller,
  withTcpChecks,
  kubeadmCommand,
} from '../../testing/generators/arbitrary-installer.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planReport } from '../output/plan-report.ts';

it('has no command of kubeadm in the plan of another installer, and names only folders that it has', async () => {
  let steps = 0;
  await fc.assert(
    fc.property(
      arbitraryInstaller,
      arbitraryLikelyDesign,
      arbitraryLikelyDesign,
      (installer, a, b) => {
        const [from, to] = [a, b].map((each) =>
          designWithInstaller(installer, withTcpChecks(each)),
        );
        const plan = checkedPlan(from!, to!);
        steps += plan.steps.length;
        const page = planReport(plan, { from: 'a', to: 'b' }, 'en');
        expect(page).not.toMatch(kubeadmCommand);
        const warnings = plan.steps.flatMap((step) => step.warnings);
        expect(warnings.map(({ text }) => text.en).join()).not.toContain('kubeadm');
        const hasCommands = plan.steps.length > 0 && ['k3s', 'rke2'].includes(installer);
        expect(page.includes('```')).toBe(hasCommands);
        expect(page).not.toContain('openssl rand');
        const named = new Set(page.match(/files-\d+/g));
        expect([...named].toSorted()).toEqual(plan.files.map(({ folder }) => folder).toSorted());
      },
    ),
    { numRuns: 40 },
  );
  expect(steps).toBeGreaterThan(40);
});
