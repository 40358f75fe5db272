import { restartApiServer, allApiServersReady } from '../../../bundle/procedures/restart.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { command, sh } from '../../../format/shell.ts';
import { canonicalIp, parseCidr } from '../../../design/model/network/ip.ts';
import { message } from '../../../design/model/message.ts';
import { dnsName, type ApiEndpoint } from '../../../design/site/api-endpoint.ts';
import { onHost, onAll } from '../../../bundle/shell/remote.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import { apiHostAndPort } from './api-responds.ts';

const pki = '/etc/kubernetes/pki';

/** Prints the names in the previous certificate, separated by commas. */
const printOldNames =
  'openssl x509 -noout -ext subjectAltName -in /root/pki.before/apiserver.crt | tail -n 1 | sed "s/ *DNS://g; s/ *IP Address://g"';

/**
 * Plans the step that reissues the API server certificates with the new endpoint name and all old
 * ones, before clients use that name.
 * @param names all names that clients may use, old and new
 * @param isLikelyThere whether the running design has the new name already
 */
export function planApiCertRenewal(
  draft: PlanDraft,
  front: ApiEndpoint,
  names: readonly string[],
  isLikelyThere: boolean,
): void {
  const masters = livingMasters(draft);
  const { cluster } = draft.now;
  if (masters.length === 0) return;
  const { kubernetesVersion } = cluster;
  const release =
    kubernetesVersion.split('.').length < 3 ? `${kubernetesVersion}.0` : kubernetesVersion;
  const make = command(
    'kubeadm',
    'init',
    'phase',
    'certs',
    'apiserver',
    // Without this flag, kubeadm looks up the newest version on the internet.
    '--kubernetes-version',
    `v${release}`,
    '--control-plane-endpoint',
    apiHostAndPort(front),
    '--service-cidr',
    cluster.serviceSubnets.flatMap((subnet) => parseCidr(subnet)?.text ?? []).join(','),
    '--service-dns-domain',
    dnsName(cluster.dnsDomain) ?? 'cluster.local',
    '--apiserver-cert-extra-sans',
    // Also keeps the names of the current certificate, because those added by hand are not in the
    // design.
    { code: `"$(${printOldNames}),"${sh(names.join(','))}` },
  );
  const { host = '' } = front;
  const isIp = canonicalIp(host) !== undefined;
  const has = `${command('openssl', 'x509', '-noout', isIp ? '-checkip' : '-checkhost', host, '-in', `${pki}/apiserver.crt`)} | grep "does match"`;
  const port = cluster.apiServerPort;
  const aside = `mkdir -p /root/pki.before && { [ ! -e ${pki}/apiserver.crt ] || mv ${pki}/apiserver.crt ${pki}/apiserver.key /root/pki.before/; }`;
  draft.add({
    kind: 'renew-names',
    title: message({ en: 'Add {name} to the API server certificates' }, { name: front.host ?? '' }),
    hosts: masters.map(({ host }) => host.id),
    ...(isLikelyThere && { looks: true }),
    away: masters.map(({ controlPlane }) => (controlPlane === undefined ? [] : [controlPlane.id])),
    run: [
      stepText({
        en: 'Clients reject an API server whose certificate does not contain the name they use. Renew the certificate on one master at a time. Masters whose certificate already contains the name are skipped. Each command waits until the master is ready again:',
      }),
      stepCommands(
        ...masters.map((at) =>
          onHost(
            at,
            `${has} || { ${aside} && ${make} ${command('--apiserver-advertise-address', at.address ?? at.name)} && ${restartApiServer(at, port)}; }`,
          ),
        ),
      ),
    ],
    check: [
      stepText({ en: 'Every certificate contains the new name.' }),
      stepCommands(onAll(masters, has), allApiServersReady(masters, port)),
    ],
    undo: [
      stepText({
        en: 'Restore `apiserver.crt` and `apiserver.key` from `/root/pki.before`, and restart the API server in the same way.',
      }),
    ],
  });
}
