import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { PlanStepKind, ChangePlan, PlanItem } from '../../change/change-plan.ts';
import { planChange } from '../../change/make-plan.ts';
import { topology } from '../topology-builder.ts';

/** The English texts of a step. Each command is on a line that starts with `$ `. */
export interface ReadStep {
  readonly title: string;
  readonly run: string;
  readonly check: string;
  readonly undo: string;
  readonly warnings: readonly string[];
}

/** Computes a plan and returns it with its texts. */
export function planWithTexts(
  from: Topology,
  to: Topology,
  dead: readonly string[] = [],
): {
  readonly plan: ChangePlan;
  readonly titles: readonly string[];
  readonly obstacles: readonly string[];
  readonly steps: (kind: PlanStepKind) => readonly ReadStep[];
} {
  const plan = planChange(from, to, { dead });
  const planItemsText = (items: readonly PlanItem[]): string =>
    items
      .flatMap((item) =>
        'text' in item
          ? [renderMessage(item.text, 'en')]
          : item.commands.map((line) => `$ ${line}`),
      )
      .join('\n');
  return {
    plan,
    titles: plan.steps.map(({ title }) => renderMessage(title, 'en')),
    obstacles: plan.obstacles.map(({ message }) => renderMessage(message, 'en')),
    steps: (kind) =>
      plan.steps
        .filter((step) => step.kind === kind)
        .map(({ title, run, check, undo, warnings }) => ({
          title: renderMessage(title, 'en'),
          run: planItemsText(run),
          check: planItemsText(check),
          undo: planItemsText(undo),
          warnings: warnings.map((warning) => renderMessage(warning, 'en')),
        })),
  };
}

const addresses: Readonly<Record<string, number>> = { lb: 10, master: 20, etcd: 30, worker: 40 };

/** Assigns an address by host name, independent of the order: `master-2` always has 10.0.0.22. */
export function withAddressesByName(design: Topology): Topology {
  for (const host of design.hosts) {
    const [, role = '', number = ''] = /^([a-z]+)-(\d+)$/.exec(host.name) ?? [];
    host.addresses = [`10.0.0.${(addresses[role] ?? 90) + Number(number)}`];
  }
  return design;
}

/** Stacked masters behind two load balancers with a VIP. */
export function stackedDesign(masters: number, balancers = 2): Topology {
  return withAddressesByName(
    topology().stacked(masters).loadBalancers(balancers).vip('10.0.0.100').build(),
  );
}

/** Three masters with an external etcd cluster. */
export function externalDesign(members: number): Topology {
  return withAddressesByName(
    topology().controlPlanes(3).externalEtcd(members).loadBalancers(2).vip('10.0.0.100').build(),
  );
}
