import { aroundReplacement } from '../cloud/provider-steps.ts';
import { votersOf } from '../../design/graph/topology-index.ts';
import type { VipEndpoint } from '../../design/model/topology.ts';
import { postInstallSteps, kubeadmAccess } from '../closing/closing-steps.ts';
import { addressedMembers } from '../etcd/etcd.ts';
import type { ExportContext } from '../exporter.ts';
import { hostFilesByPath } from '../files.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import type { SiteHost } from '../../design/site/site.ts';
import {
  copyVrrpPassword,
  installBalancerSteps,
  vipsWithHolders,
  balancerResponds,
} from '../procedures/balancers.ts';
import { lostHostPreamble } from '../procedures/lost-host.ts';
import { allApiServersReady } from '../procedures/restart.ts';
import {
  etcdCaFolder,
  askToRestoreEtcdCa,
  etcdCaCheck,
  removeMember,
  addMember,
  etcdctlOf,
  type RunningMember,
} from '../shell/etcd-members.ts';
import { deleteNode } from '../shell/nodes.ts';
import { forgetSshHostKey, kubeadmFolder, onHost, retryCommand } from '../shell/remote.ts';
import { joinNode } from '../procedures/join-node.ts';
import { stepCommands, stepText, type StepItem } from '../shell/step.ts';
import { etcdRunModeOn } from './cluster-steps.ts';
import { installPackagesItems } from './install-packages-items.ts';
import { mainExternalEtcd } from './main-etcd.ts';
import { hasInstallScript, type MakeStep } from './step.ts';
import { chapters } from './chapters.ts';

/** The first commands for a host that takes the place of a lost one. */
function replacementHostItems(at: SiteHost): StepItem[] {
  return [
    stepText({
      en: 'Set up a new host with the same name and address. It will have a new SSH host key, so first remove the old key from this machine. Otherwise SSH refuses to connect:',
    }),
    stepCommands(forgetSshHostKey(at)),
  ];
}

/** Returns the steps that issue the external etcd's certificates again, with its existing CA. */
export function reissueEtcdCertItems(context: ExportContext, member: SiteHost): StepItem[] {
  const cluster = mainExternalEtcd(context)?.cluster;
  if (cluster === undefined) return [];
  const authority = etcdCaFolder(cluster);
  return [
    askToRestoreEtcdCa(authority),
    stepCommands(...etcdCaCheck(member, authority), 'sh pki/gen-certs.sh'),
  ];
}

const vipsOn = ({ index }: ExportContext, { loadBalancer }: SiteHost): readonly VipEndpoint[] =>
  index.vipsOf.get(loadBalancer?.id ?? '') ?? [];

export const replaceMasterStep: MakeStep = (context, written) => {
  const masters = context.site.controlPlanes.filter((at) =>
    hostFilesByPath(at, written).has(`${kubeadmFolder}/join.yaml`),
  );
  const {
    items = [],
    lost,
    through,
  } = lostHostPreamble(masters, 'ls /etc/kubernetes/kubelet.conf') ?? {};
  if (lost === undefined || through === undefined) return undefined;
  const { placement, cluster } = clusterEtcd(context);
  const stacked = placement === 'stacked';
  const tookQuorum =
    stacked && cluster !== undefined && votersOf(context.index, cluster).length === 2;
  // The lost master is not known in advance. If any master runs etcd as a service, the rollback
  // must keep the etcd data.
  const hasService = masters.some((at) => etcdRunModeOn(context, at) === 'service');
  const join = joinNode({
    at: lost,
    through,
    etcd: hasService ? 'service' : stacked ? 'pod' : 'none',
  });
  const closing = postInstallSteps(kubeadmAccess(through), { nodes: [lost] });
  const stackedMember = (at: SiteHost): RunningMember => ({ at, name: at.name, runs: 'pod' });
  const port = context.index.topology.cluster.apiServerPort;
  return {
    title: chapters.replaceMaster,
    when: { en: 'a master is lost' },
    run: [
      ...(tookQuorum
        ? [
            stepText(
              {
                en: 'With only two etcd members, losing one means losing quorum. First follow {quorumLost}.',
              },
              { quorumLost: chapters.quorumLost },
            ),
          ]
        : []),
      ...(hasService && replaceMemberStep(context, written) !== undefined
        ? [
            stepText(
              { en: 'If the host also had an etcd member, first follow {replaceMember}.' },
              { replaceMember: chapters.replaceMember },
            ),
          ]
        : []),
      ...items,
      stepText(
        stacked
          ? {
              en: 'First remove the failed master from the cluster. Until its etcd member is removed, make sure that no other member goes down. If you have just restored etcd without this member, it has already been removed.',
            }
          : { en: 'First remove the failed master from the cluster:' },
      ),
      ...(stacked ? [removeMember(stackedMember(through), stackedMember(lost))] : []),
      stepCommands(retryCommand(deleteNode(through, lost))),
      ...(stacked ? [] : reissueEtcdCertItems(context, through)),
      ...replacementHostItems(lost),
      ...installPackagesItems(context, [lost]),
      ...copyVrrpPassword(vipsOn(context, lost), lost, through),
      ...aroundReplacement(context, lost, join.run),
      ...closing.run,
    ],
    check: [stepCommands(allApiServersReady([lost], port)), ...join.check, ...closing.check],
    undo: join.undo,
  };
};

/**
 * The chapter that replaces an external etcd member. It removes the old member before it adds the
 * new one (etcd FAQ). In the other order, the cluster could not recover from a second failure.
 */
export const replaceMemberStep: MakeStep = (context) => {
  const external = mainExternalEtcd(context);
  const voters = external ? addressedMembers(external).filter(({ learner }) => !learner) : [];
  const names = new Map(voters.map(({ at, name }) => [at, name]));
  const variablesOf = (at: SiteHost) => ({ member: names.get(at) ?? at.name });
  const start = lostHostPreamble([...names.keys()], 'ls -d /var/lib/etcd/member', variablesOf);
  if (start?.through === undefined || voters.length < 3) return undefined;
  const member: RunningMember = { at: start.lost, name: { code: '"$member"' }, runs: 'service' };
  const through: RunningMember = { at: start.through, name: '', runs: 'service' };
  const { run, check, undo } = addMember({ member, through });
  return {
    title: chapters.replaceMember,
    when: { en: 'an etcd member is lost' },
    run: [
      ...start.items,
      stepText({
        en: 'Remove the failed member first, so that it no longer counts towards quorum:',
      }),
      removeMember(through, member),
      ...reissueEtcdCertItems(context, through.at),
      ...replacementHostItems(member.at),
      ...copyVrrpPassword(vipsOn(context, member.at), member.at, through.at),
      ...run,
    ],
    check: [
      stepText({ en: 'The new member has started, and etcd is healthy.' }),
      stepCommands(onHost(member.at, `${etcdctlOf(member)} endpoint health`)),
      ...check,
    ],
    undo,
  };
};

/**
 * The chapter that replaces a load balancer host. One that runs on a master is covered by
 * `replaceMasterStep`.
 */
export const replaceLoadBalancerStep: MakeStep = (context, written) => {
  const { site, index } = context;
  const alone = site.loadBalancers.filter(
    (at) => hasInstallScript(at, written) && at.controlPlane === undefined,
  );
  const start = lostHostPreamble(alone, balancerResponds);
  const balancer = start?.lost.loadBalancer;
  if (start === undefined || balancer === undefined) return undefined;
  const { items, lost, through } = start;
  const { run, check, undo } = installBalancerSteps({
    at: lost,
    balancer,
    vips: vipsOn(context, lost),
    held: vipsWithHolders(index, site).filter(({ holders }) =>
      holders.some((at) => alone.includes(at)),
    ),
    partner: through,
  });
  return {
    title: chapters.replaceLoadBalancer,
    when: { en: 'a load balancer is lost' },
    run: [
      ...items,
      ...replacementHostItems(lost),
      stepText({ en: 'The new host needs only its config files:' }),
      ...run,
    ],
    check,
    undo,
  };
};
