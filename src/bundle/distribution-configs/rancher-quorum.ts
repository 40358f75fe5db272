import { installers } from '../../design/model/control-plane/installer.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { chainCommands, tryOnEachHost, onHost } from '../shell/remote.ts';
import type { ClusterNodes } from './nodes.ts';
import { rancherProgram } from './rancher-commands.ts';
import { rancherFolder, rancherUnit, type RancherId } from './rancher.ts';
import { rancherStartOutcome } from './rancher-texts.ts';
import { variableStep, type ReadmeStep } from '../documents/readme-step.ts';

const texts = localizedTexts({
  stop: 'First try to start the failed hosts, because etcd then recovers automatically. If they are permanently lost, make sure that they stay off, and stop the other servers.',
  stopped: 'The command should fail only for the lost hosts.',
  notStopped: 'If it fails for another server, stop the service there before you continue.',
  choose:
    'Fill in the name of a remaining host with etcd, if possible a master. **Writes that had not reached this host are lost.** If no server is left, these steps do not apply: restore a snapshot on new hosts with `private/token`, as the installer’s documentation describes.',
  reset:
    'Keep a copy of that host’s data, and make the host the only etcd member. The reset refuses a config with `server`, so the commands turn that line off. To go back to a snapshot on that host, add `--cluster-reset-restore-path=FILE --etcd-s3=false`.',
  wasReset: 'The last messages should say that the cluster’s membership has been reset.',
  noData:
    'If the host has no data of etcd, nothing changes, so choose another host. After any other error, do not continue.',
  start: 'Start the server, and turn the line with `server` on again.',
  rejoin:
    'Fill in the name of each other remaining server in turn. The command moves its old data aside, and joins it again. If `server` in its `config.yaml` names a host that is down, first enter the address of a running server there.',
  replace:
    'Replace each lost server with a newly installed host: delete its node, copy its files, and join it.',
});

/** Returns the steps after a lost quorum. Source: rancher/rke2-docs, datastore/backup_restore.md. */
export function rancherRecoverySteps(
  id: RancherId,
  { founder, servers }: ClusterNodes,
): ReadmeStep[] {
  const unit = rancherUnit(id, 'server');
  const config = `${rancherFolder(id)}/config.yaml`;
  const data = installers[id].etcd?.folder;
  const copy = `${data}.old-$(date +%s)`;
  const survivor = { ...founder, login: '${survivor:?}' };
  const other = { ...founder, login: '${other:?}' };
  return [
    {
      text: texts.stop,
      commands: [tryOnEachHost(servers, `systemctl stop ${unit}`)],
      expected: texts.stopped,
      ifFails: texts.notStopped,
    },
    variableStep({ text: texts.choose }, 'survivor'),
    {
      text: texts.reset,
      commands: chainCommands([
        onHost(survivor, `ls -d ${data}/etcd/member && cp -a ${data} ${copy}`),
        onHost(survivor, `sed -i "s/^server:/#server:/" ${config}`),
        onHost(survivor, `${rancherProgram(id)} server --cluster-reset`),
      ]),
      expected: texts.wasReset,
      ifFails: texts.noData,
    },
    {
      text: texts.start,
      commands: [
        onHost(survivor, `systemctl start ${unit} && sed -i "s/^#server:/server:/" ${config}`),
      ],
      ...rancherStartOutcome(id, 'server'),
    },
    {
      text: texts.rejoin,
      commands: [
        'other=',
        ...chainCommands([
          '[ "$other" != "${survivor:?}" ]',
          onHost(
            other,
            `systemctl stop ${unit} && { [ ! -d ${data} ] || mv ${data} ${copy}; } && systemctl start ${unit}`,
          ),
        ]),
      ],
      ...rancherStartOutcome(id, 'server'),
    },
    { text: texts.replace },
  ];
}
