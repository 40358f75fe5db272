import { urlHost, type SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { shareVrrpPassword } from '../procedures/balancers.ts';
import { uploadSettings } from '../procedures/upgrade.ts';
import type { Numbered, ScriptParts } from '../runner/step-script.ts';
import { removeMember, saveSnapshot, untilEtcdHealthy, withEtcd } from '../shell/etcd-members.ts';
import { deleteNode, drainNode, resetNode } from '../shell/nodes.ts';
import {
  dueHosts,
  installTogether,
  joinThrough,
  kubectl,
  onHost,
  privateFolder,
  retryCommand,
  runOnHosts,
  sendFolders,
} from '../shell/remote.ts';
import { ifItFails, stepCommands, stepText, type StepItem } from '../shell/step.ts';
import { usesVrrpPassword } from './balancer-steps.ts';
import { etcdOn } from './cluster-steps.ts';
import { targetAfterJoin } from './endpoint-steps.ts';
import { hostsOfMainEtcd, memberOn } from './etcd-steps.ts';
import { programItems } from './program-items.ts';
import { certificateItems } from './replace-steps.ts';
import type { RunbookStep } from './step.ts';

/**
 * The runbook begins with bare hosts. `setup.sh` also meets a running cluster, where a step may touch
 * only the hosts that lack something. `runner/install-steps.sh` explains the settings and parts.
 */

export interface SetupScope {
  readonly context: ExportContext;
  readonly written: readonly BundleFile[];
  /** The master that the runner has found to work. */
  readonly through: SiteHost;
}

const only = (condition: string, ...items: readonly StepItem[]): StepItem[] =>
  items.map((item) => ({ ...item, only: condition }));

export function stepInSetup(
  step: RunbookStep,
  scope: SetupScope,
): Pick<Numbered, 'settings' | 'parts'> {
  const { context, written, through } = scope;
  const due = [dueHosts(through)];
  const one = { ...through, login: '$one' };
  const hasFiles = stepCommands(sendFolders(due), runOnHosts(due, './$host/install.sh --check'));
  switch (step.role) {
    case undefined:
      return {};
    case 'founding':
    case 'after-join':
      return { settings: { kind: step.role } };
    case 'clean-up': {
      const onNew = (line: string) => only('untested', stepCommands(runOnHosts(due, line)));
      return {
        settings: { kind: 'after-join' },
        parts: {
          run: [...step.run, ...onNew('rm -f /etc/quorate/untested')],
          check: [...step.check, ...onNew('[ ! -e /etc/quorate/untested ]')],
        },
      };
    }
    case 'network':
      return { settings: { keeps: 'network' } };
    case 'etcd':
      return { settings: { keeps: 'data' }, parts: { current: only('etcd', hasFiles) } };
    case 'programs':
      return {
        settings: { takes: 'master|worker', gives: 'programs' },
        parts: { mend: only('due', ...programItems(context, due)) },
      };
    case 'certificates':
      return {
        settings: { kind: 'founding' },
        parts: {
          // Only gen-certs.sh knows whether the certificates have the names of this design.
          current: [stepCommands('false')],
          // A member that runs accepts no new authority.
          run: [...only('etcd member', ...certificateItems(context, one)), ...step.run],
          mend: only('master !node', ...certificateItems(context, through)),
        },
      };
    case 'balancers': {
      const hasPassword = context.site.loadBalancers.some((at) => usesVrrpPassword(at, written));
      const partner = { ...through, login: '${partner:-$one}' };
      return {
        settings: { takes: 'load-balancer', gives: 'balancer' },
        parts: {
          current: only('load-balancer', hasFiles),
          mend: [
            ...(hasPassword ? only('due !password', shareVrrpPassword(partner, due)) : []),
            ...only('due', stepCommands(...installTogether(due))),
          ],
        },
      };
    }
    case 'workers': {
      // The node keeps its labels and taints. kubeadm accepts its name as soon as it is not Ready.
      const list = `${kubectl} get nodes --no-headers --ignore-not-found $words`;
      const isDown = onHost(through, `nodes=$(${list}) && ! echo "$nodes" | grep -w Ready`);
      const mend = [
        ...only('due half', stepCommands(resetNode(dueHosts(through), true))),
        ...only('due !node', stepCommands('words=$(echo "$due" | tr , " ")', retryCommand(isDown))),
        ...joinItems(through, due, 'worker'),
      ];
      return { settings: { takes: 'worker', gives: 'joined' }, parts: { run: [], mend } };
    }
    default:
      return masterInSetup(step.role.master, scope);
  }
}

/** Like `joinCommands`, but a host that kubeadm has finished gets only the last command. */
function joinItems(
  through: SiteHost,
  hosts: readonly SiteHost[],
  role: 'master' | 'worker',
): StepItem[] {
  return [
    ifItFails({
      en: 'If kubeadm has failed, `/var/log/kubeadm-join.log` and `journalctl -u kubelet` on the new node show why.',
    }),
    ...only(
      'due !node',
      stepCommands(...installTogether(hosts), joinThrough(through, hosts, role)),
    ),
    ...only('due', stepCommands(runOnHosts(hosts, './$host/install.sh'))),
  ];
}

function masterInSetup(
  at: SiteHost,
  { context, written, through }: SetupScope,
): Pick<Numbered, 'settings' | 'parts'> {
  const isFounder = at.name === through.name;
  const isStacked = clusterEtcd(context).placement === 'stacked';
  const member = memberOn(context, through);
  const listNode = `${kubectl} get nodes --ignore-not-found -o name ${at.name}`;
  const findNode = `found=$(${retryCommand(onHost(through, listNode))})`;
  const peer = `//${urlHost(at.address ?? at.name)}:2380`;
  const answer = '{ [ -z "$found" ] || echo known; }';
  const hasPod = isStacked && etcdOn(context, at) !== 'service';
  return {
    settings: { kind: isFounder ? 'founder' : 'master', takes: `=${at.name}`, gives: 'joined' },
    parts: {
      ...(isFounder ? {} : { run: [], undo: [] }),
      mend: [
        ...(isStacked ? only('due !node', withEtcd(member, untilEtcdHealthy(true))) : []),
        ...joinItems(through, [at], 'master'),
        ...targetAfterJoin(written),
      ],
      known: [
        isStacked
          ? withEtcd(
              member,
              findNode,
              `members=$(${retryCommand('etcd_ctl member list')})`,
              `case $members in *"${peer}"*) found=member ;; esac`,
              answer,
            )
          : stepCommands(findNode, answer),
      ],
      drain: only(`=${at.name} serves`, stepCommands(onHost(through, drainNode(at.name)))),
      leave: [
        stepText(
          { en: 'After a snapshot, {name} leaves the cluster, and loses its pods and its data.' },
          { name: at.name },
        ),
        // Before the reset, because etcd refuses a removal that would cost its quorum.
        ...(isStacked ? [removeMember(member, memberOn(context, at))] : []),
        ...only(
          `=${at.name} kube`,
          stepCommands(
            // After an interruption, the host then counts as one that has failed to join.
            onHost(
              at,
              ': >/etc/quorate/unfinished-joined && rm -f /var/log/kubeadm-init.log /var/log/kubeadm-join.log',
            ),
            // With this file, kubeadm would wait for the API server that has just lost its etcd.
            onHost(at, 'rm -f /etc/kubernetes/admin.conf'),
            resetNode(at, true),
            ...(hasPod ? [onHost(at, 'rm -rf /var/lib/etcd/member')] : []),
          ),
        ),
        stepCommands(retryCommand(deleteNode(through, at))),
      ],
    },
  };
}

/** What a running cluster needs before nodes join or leave. */
export function setupProcedures({ context, through }: SetupScope): ScriptParts {
  const due = dueHosts(through);
  const [external = through] = hostsOfMainEtcd(context);
  const isStacked = clusterEtcd(context).placement === 'stacked';
  const snapshot = `${privateFolder}/before-setup`;
  const masters = `${kubectl} get nodes -l node-role.kubernetes.io/control-plane -o name`;
  const designed = context.site.controlPlanes.map(({ name }) => `-e node/${name}`).join(' ');
  const settings = `${kubectl} -n kube-system get configmap kubeadm-config -o yaml`;
  // Certificates in a folder can be older than those that the host has.
  const keepCertificates = 'rm -rf ./$host/etc/etcd/pki ./$host/etc/kubernetes/pki';
  return {
    fits: [
      ifItFails({
        en: 'The design must have every master of the cluster. Otherwise its firewall rules would disconnect one.',
      }),
      stepCommands(onHost(through, `all=$(${masters}) && ! echo "$all" | grep -vxF ${designed}`)),
    ],
    unedited: only(
      'outdated',
      stepCommands(runOnHosts([due], `[ ! -x ./$host/install.sh ] || ./$host/install.sh --check`)),
    ),
    snapshot: [
      saveSnapshot(memberOn(context, isStacked ? through : external), 'before-setup.db'),
      stepCommands(`mv ${snapshot}.db "${snapshot}-$(date +%Y%m%d%H%M%S).db"`),
    ],
    grow: [
      ...only(
        'outdated',
        stepCommands(
          sendFolders([due]),
          onHost(due, `${keepCertificates} && ./$host/install.sh --dry-run && ./$host/install.sh`),
        ),
      ),
      ...only(
        'new master',
        stepCommands(
          retryCommand(onHost(through, `${settings} >>/root/kubeadm-config.before-setup`)),
          onHost(through, uploadSettings),
        ),
      ),
    ],
  };
}
