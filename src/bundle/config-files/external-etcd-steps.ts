import { localizedTexts } from '../../design/model/message.ts';
import type { ReadmeStep } from '../distribution-configs/distribution.ts';
import { addressedMembers, etcdEnvPath } from '../etcd/etcd.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt, hostFilesByPath } from '../files.ts';
import { stepOnComputer, stepsOnHosts } from './placed-steps.ts';

const texts = localizedTexts({
  certificates:
    'Make the certificates of etcd. From now on, `hosts/` has private keys. The CA key stays in `pki/out`, so store that folder offline.',
  prepare: 'Create the user of etcd, and give it access to its files.',
  start: 'Start all members within ten minutes. Each one waits for the others.',
  check: 'Wait until the member is healthy.',
  learner:
    'Add this learner with `etcdctl member add --learner` on a voter. Put the variables that it prints into `/etc/etcd/etcd.env`, and run `systemctl enable --now etcd`.',
});

export function etcdCertificateSteps(written: readonly BundleFile[]): ReadmeStep[] {
  const script = 'pki/gen-certs.sh';
  return fileAt(script, written) ? [stepOnComputer(texts.certificates, `sh ${script}`)] : [];
}

export function startExternalEtcdSteps(
  { site }: ExportContext,
  written: readonly BundleFile[],
): ReadmeStep[] {
  const members = site.externalClusters
    .flatMap((external) => addressedMembers(external))
    .filter(({ at }) => hostFilesByPath(at, written).has(etcdEnvPath));
  const voters = members.flatMap(({ at, learner }) => (learner ? [] : at));
  const learners = members.flatMap(({ at, learner }) => (learner ? at : []));
  return [
    ...stepsOnHosts([...voters, ...learners], texts.prepare, () => [
      '{ id etcd || useradd --system --user-group --shell /usr/sbin/nologin etcd; }',
      'chgrp -R etcd /etc/etcd',
      'chmod -R g+rX /etc/etcd',
      'systemctl daemon-reload',
    ]),
    ...stepsOnHosts(voters, texts.start, () => ['systemctl enable --now --no-block etcd']),
    ...stepsOnHosts(voters, texts.check, () => [
      'systemctl start etcd',
      '. /etc/profile.d/etcdctl.sh',
      'ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 /usr/local/bin/etcdctl endpoint health',
    ]),
    ...stepsOnHosts(learners, texts.learner),
  ];
}
