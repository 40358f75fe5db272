/** The order in which `--whole all` plays the designs. */
import type { PlayName } from './plays.ts';
import type { CopyTool } from './readme-install.ts';

/** A cluster: the design that is installed, the designs that plans lead to, and the plays after them. */
export interface WholeRun {
  readonly design: string;
  readonly plans: readonly string[];
  readonly plays: readonly PlayName[];
  /** Installs with the README of “Config files” instead of `setup.sh`, and copies with this tool. */
  readonly readme?: CopyTool;
}

export const everyWholeRun: readonly WholeRun[] = [
  {
    design: 'default',
    plans: [],
    plays: ['again', 'adopt', 'power-cut', 'reinstall-master', 'reset', 'reboot'],
  },
  {
    design: 'pair-begun',
    plans: [],
    plays: ['grow', 'foreign', 'undo', 'reset', 'reboot'],
  },
  {
    design: 'named-zones',
    plans: [],
    plays: ['new-bundle', 'zone-cut', 'restore-copy'],
  },
  {
    design: 'tutorial',
    readme: 'ssh',
    plans: [],
    plays: [
      'table',
      'second-copy',
      'vip-prefix',
      'stop-haproxy',
      'spread',
      'zone-cut',
      'first-plan',
    ],
  },
  {
    design: 'nginx-external-etcd',
    readme: 'ansible',
    plans: [],
    plays: ['table', 'second-copy', 'first-plan'],
  },
  { design: 'handwritten', plans: [], plays: ['handwritten'] },
  { design: 'audited', plans: [], plays: ['own-policy', 'secrets-key'] },
  { design: 'witness', plans: ['witness-grown'], plays: ['zone-cut'] },
  { design: 'witness-all-members', plans: [], plays: ['own-members'] },
  { design: 'dns-name', plans: [], plays: ['client-waits'] },
  { design: 'pair', plans: ['external-etcd'], plays: ['power-cut', 'replace-load-balancer'] },
  { design: 'one-master', plans: ['pair', 'pair-moved'], plays: ['after-plan'] },
  { design: 'one-balancer', plans: ['address-kept'], plays: ['after-plan'] },
  { design: 'external-etcd', plans: [], plays: ['replace-etcd-member', 'restore', 'no-quorum'] },
  {
    design: 'vip-on-masters-older',
    plans: ['vip-on-masters'],
    plays: ['spread', 'after-plan', 'power-cut'],
  },
  { design: 'vip-on-masters-older', plans: [], plays: ['edited-manifests'] },
  {
    design: 'vip-on-masters-older',
    plans: [],
    plays: ['upgrade-rollback', 'half-upgrade-rollback'],
  },
  {
    design: 'node-proxies',
    plans: [],
    plays: ['power-cut', 'replace-master', 'kubelet-certificate'],
  },
  {
    design: 'bank',
    plans: [],
    plays: [
      'collect',
      'power-cut',
      'no-api',
      'etcd-full',
      'certificates',
      'secrets-key',
      'restore',
      'no-quorum',
    ],
  },
];
