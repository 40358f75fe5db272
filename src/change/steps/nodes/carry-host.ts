import { postInstallSteps, kubeadmAccess } from '../../../bundle/closing/closing-steps.ts';
import { balancerUnits } from '../../../bundle/procedures/balancers.ts';
import { withEtcdctl } from '../../../bundle/shell/etcd-members.ts';
import { stepCommands, stepText, byHand } from '../../../bundle/shell/step.ts';
import { message, type Message } from '../../../design/model/message.ts';
import type { Host } from '../../../design/model/topology.ts';
import { drainNode, waitForNodesReady } from '../../../bundle/shell/nodes.ts';
import { kubectl, onHost, retryCommand, onAll } from '../../../bundle/shell/remote.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';
import { workingEtcdMember, etcdHealthWaitLine } from '../../cluster-state/etcd-members.ts';

const bootId = '/proc/sys/kernel/random/boot_id';
const bootBefore = '/root/boot-before-move';
const hasRestarted = `ls ${bootBefore} && ! grep -F "$(cat ${bootId})" ${bootBefore}`;

/**
 * Moves hosts to other racks or zones. Name, address and disks stay the same. The step has either
 * one host that affects the API, or any number of workers.
 */
export function planRelocation(draft: PlanDraft, hosts: readonly Host[]): void {
  const wanted = new Map(hosts.map((host) => [host.id, host]));
  const after = {
    ...draft.now,
    hosts: draft.now.hosts.map((each) => wanted.get(each.id) ?? each),
  };
  const components = hosts.flatMap(({ id }) => draft.index.componentsOnHost.get(id) ?? []);
  const ids = components.map(({ id }) => id);
  const machines = hosts.flatMap(({ id }) => draft.siteHostOf(id) ?? []);
  const [first] = machines;
  if (first === undefined || components.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const isNode = components.some(({ kind }) => kind === 'control-plane' || kind === 'worker');
  const node = isNode ? livingMaster(draft, ids) : undefined;
  const member = workingEtcdMember(draft, ids);
  // The master that runs kubectl to update the zone labels. If the moved host is the only master,
  // it does that itself once it is back.
  const through = isNode ? (node ?? livingMaster(draft)) : undefined;
  const nodes = machines.filter((at) => (at.controlPlane ?? at.worker) !== undefined);
  const closing = through && postInstallSteps(kubeadmAccess(through), { nodes });
  // If a load balancer moves, all load balancers are checked before it is turned off, and again
  // afterwards.
  const balancers = machines.some((at) => at.loadBalancer)
    ? draft.site.loadBalancers.filter(({ host }) => !draft.isDead(host.id))
    : [];
  const balancersRun = balancers.flatMap((at) =>
    (at.loadBalancer
      ? balancerUnits(at.loadBalancer, draft.index.vipsOf.has(at.loadBalancer.id))
      : []
    ).map((unit) => retryCommand(onHost(at, `systemctl is-active ${unit}`))),
  );
  draft.add({
    kind: 'carry-host',
    title: relocationTitle(draft, hosts, first),
    hosts: hosts.map(({ id }) => id),
    after,
    away: hosts.map(({ id }) => [id]),
    warnings: [
      message(
        {
          en: 'This step shuts down {hosts}. Any pods there lose their emptyDir data, and volumes that are bound to the old zone stay behind. If you are only correcting a wrong location in the design, you do not need a plan.',
        },
        { hosts: machines.map(({ name }) => name) },
      ),
    ],
    run: [
      stepText({
        en: 'The host keeps its name, address and disks. If it is a virtual machine, move its disks with it. If you are switching to new hardware instead, give the new host a different name and address in the design. The plan then adds the new host before removing the old one.',
      }),
      ...machines.flatMap((at) => [
        stepCommands(
          ...balancersRun,
          ...(node === undefined ? [] : [onHost(node, drainNode(at.name))]),
          // Powers off after three seconds, so that the ssh connection closes cleanly.
          onHost(
            at,
            `cat ${bootId} >${bootBefore} && systemd-run --on-active=3 systemctl poweroff`,
          ),
        ),
        byHand(
          { en: 'Once {host} has shut down, move it and start it again.' },
          { host: at.name },
          stepCommands(onHost(at, hasRestarted)),
        ),
        ...(node
          ? [stepCommands(retryCommand(onHost(node, `${kubectl} uncordon ${at.name}`)))]
          : []),
      ]),
      ...(closing?.run ?? []),
    ],
    check: [
      stepText({
        en: 'The host is back up, and everything on it is healthy. Only then move the next host.',
      }),
      stepCommands(onAll(machines, hasRestarted), ...balancersRun),
      ...(member === undefined ? [] : [withEtcdctl(member, etcdHealthWaitLine(draft))]),
      ...(node === undefined ? [] : [stepCommands(waitForNodesReady(node, machines))]),
      ...(closing?.check ?? []),
    ],
    undo: [stepText({ en: 'Move the host back to its old location.' })],
  });
}

function relocationTitle({ goal }: PlanDraft, hosts: readonly Host[], { name }: SiteHost): Message {
  const [host] = hosts;
  if (hosts.length > 1) {
    return message({ en: 'Move {count} workers, one at a time' }, { count: hosts.length });
  }
  const place = goal.failureDomains.find(({ id }) => id === host?.failureDomain)?.name ?? '';
  return message({ en: 'Move {name} to {place}' }, { name, place });
}
