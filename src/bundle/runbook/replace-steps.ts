import { command } from '../../format/shell.ts';
import { votersOf } from '../../design/graph/topology-index.ts';
import { addressedMembers } from '../etcd/etcd.ts';
import { pathsOn } from '../files.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { urlHost, type SiteHost } from '../../design/site/site.ts';
import {
  askLocalEtcd,
  externalEtcdctl,
  forgetKey,
  installOn,
  kubeadmFolder,
  kubectl,
  findMemberId,
  onHost,
  retry,
  stackedEtcdctl,
} from '../shell/remote.ts';
import { joinNode } from '../shell/join-node.ts';
import { commands, say, type StepItem } from '../shell/step.ts';
import { etcdOn } from './cluster-steps.ts';
import { programItems } from './program-items.ts';
import { isInstalled, type MakeStep } from './step.ts';
import { chapters } from './chapters.ts';

/** The first commands for a host that takes the place of a lost one. */
function newHost(at: SiteHost): StepItem[] {
  return [
    say({
      en: 'Set up a new host with the same name and address. Its ssh key is new, so this machine must forget the old one first. Otherwise ssh refuses to connect:',
    }),
    commands(forgetKey(at)),
  ];
}

/**
 * After the installation, the keys are moved off the operator's computer, so they must be brought
 * back or created first.
 */
export const bringBackKeys = say({
  en: 'Copy `pki/out` back from where you stored it. It contains the etcd CA.',
});

export const replaceMasterStep: MakeStep = (context, written) => {
  const masters = context.site.controlPlanes.filter((at) =>
    pathsOn(at, written).has(`${kubeadmFolder}/join.yaml`),
  );
  const dead = masters.at(-1);
  const other = masters[0];
  if (dead === undefined || other === undefined || dead === other) return undefined;
  const { placement, cluster } = clusterEtcd(context);
  const stacked = placement === 'stacked';
  const tookQuorum =
    stacked && cluster !== undefined && votersOf(context.index, cluster).length === 2;
  const etcdctl = stackedEtcdctl(other);
  const join = joinNode({ at: dead, through: other, etcd: etcdOn(context, dead) });
  return {
    title: chapters.replaceMaster,
    when: { en: 'a master is lost' },
    run: [
      say(
        {
          en: 'In this example, {dead} has failed and {other} is running. Use the same steps for any other pair.',
        },
        { dead: dead.name, other: other.name },
      ),
      tookQuorum
        ? say(
            {
              en: 'With two etcd members, none can fail. First follow {quorumLost}. Then remove the failed node.',
            },
            { quorumLost: chapters.quorumLost },
          )
        : say(
            stacked
              ? {
                  en: 'First remove the failed master from the cluster. Until its etcd member is removed, no other member may fail. If you restored etcd without this member, it is already gone.',
                }
              : { en: 'First remove the failed master from the cluster:' },
          ),
      commands(
        onHost(other, `${kubectl} delete node --ignore-not-found ${dead.name}`),
        ...(stacked && !tookQuorum
          ? [
              onHost(
                other,
                `${findMemberId(etcdctl, dead.name)} && { [ -z "$id" ] || ${etcdctl} member remove "$id"; }`,
              ),
            ]
          : []),
      ),
      ...(stacked ? [] : [bringBackKeys, commands('sh pki/gen-certs.sh')]),
      ...newHost(dead),
      ...programItems(context, [dead]),
      ...join.run,
    ],
    check: join.check,
    undo: join.undo,
  };
};

/**
 * The member is removed before its successor is added (etcd FAQ). In the other order, the cluster
 * could not recover from a second failure.
 */
export const replaceMemberStep: MakeStep = ({ site }) => {
  const members = site.externalClusters
    .map((each) => addressedMembers(each).filter(({ learner }) => !learner))
    .find(({ length }) => length > 2);
  const dead = members?.at(-1);
  const other = members?.[0];
  if (dead === undefined || other === undefined) return undefined;
  const etcdctl = '/usr/local/bin/etcdctl';
  const idOf = findMemberId(etcdctl, dead.name);
  const peer = `https://${urlHost(dead.address)}:2380`;
  return {
    title: chapters.replaceMember,
    when: { en: 'an etcd member is lost' },
    run: [
      say(
        {
          en: 'In this example, {dead} has failed and {other} is running. Use the same steps for any other pair. Remove the failed member first, then add its replacement as a learner, which does not vote yet.',
        },
        { dead: dead.name, other: other.name },
      ),
      commands(
        onHost(
          other.at,
          `${askLocalEtcd}; ${idOf} && { [ -z "$id" ] || ${etcdctl} member remove "$id"; }`,
        ),
        onHost(
          other.at,
          `${askLocalEtcd}; ${etcdctl} ${command('member', 'add', dead.name, '--learner', '--peer-urls', peer)}`,
        ),
      ),
      bringBackKeys,
      ...newHost(dead.at),
      say(
        {
          en: 'Put the etcd programs on it, as in {externalEtcd}. `/var/lib/etcd` must be empty. It joins the existing cluster:',
        },
        { externalEtcd: chapters.externalEtcd },
      ),
      commands(
        'sh pki/gen-certs.sh',
        `sed -i 's/^ETCD_INITIAL_CLUSTER_STATE=new/ETCD_INITIAL_CLUSTER_STATE=existing/' ${dead.at.folder}/etc/etcd/etcd.env`,
        ...installOn(dead.at),
      ),
      say({ en: 'When it has caught up, promote it:' }),
      commands(
        retry(onHost(other.at, `${askLocalEtcd}; ${idOf} && ${etcdctl} member promote "$id"`)),
      ),
    ],
    check: [
      commands(
        onHost(other.at, `${externalEtcdctl} endpoint health --cluster`),
        onHost(other.at, `${externalEtcdctl} member list -w table`),
      ),
    ],
    undo: [
      say({
        en: 'Remove the new member in the same way as the old one. Never restart a removed member with its old data.',
      }),
    ],
  };
};

/** Those on masters are replaced with them. */
export const replaceLoadBalancerStep: MakeStep = ({ site }, written) => {
  const alone = site.loadBalancers.filter(
    (at) => isInstalled(at, written) && at.controlPlane === undefined,
  );
  const dead = alone.at(-1);
  if (dead === undefined) return undefined;
  return {
    title: chapters.replaceLoadBalancer,
    when: { en: 'a load balancer is lost' },
    run: [
      say({ en: 'In this example, {dead} has failed.' }, { dead: dead.name }),
      ...newHost(dead),
      say({ en: 'It needs only its files:' }),
      commands(...installOn(dead)),
    ],
    check: [commands(onHost(dead, 'curl -fsS http://127.0.0.1:8404/alive && ip -br address'))],
    undo: [
      commands(
        onHost(
          dead,
          `systemctl disable --now ${pathsOn(dead, written).has('/etc/keepalived/keepalived.conf') ? 'keepalived ' : ''}${dead.loadBalancer?.software ?? 'haproxy'}`,
        ),
      ),
    ],
  };
};
