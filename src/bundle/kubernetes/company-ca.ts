import { defineFunction, shellComments } from '../../format/shell.ts';
import { caChainFile } from '../../design/site/api-server-settings.ts';
import type { ExportContext } from '../exporter.ts';

/**
 * Defines `keep_ca_chain`, which creates a missing CA chain file on a running master. install.sh
 * calls it if the design uses a company CA.
 */
export const keepChainFunction = defineFunction('keep_ca_chain', [
  ...shellComments(
    'kube-controller-manager does not start without the chain. A cluster that was created without one ' +
      'keeps giving its pods the authority alone.',
  ),
  `if [ -e /etc/kubernetes/kubelet.conf ] && [ -e /etc/kubernetes/pki/ca.crt ] && [ ! -e ${caChainFile} ]; then`,
  `    run cp /etc/kubernetes/pki/ca.crt ${caChainFile}`,
  'fi',
]);

/**
 * Returns a command that prints `admin.conf` on a master. With a company CA, it embeds the whole CA
 * chain, because some clients reject an intermediate CA alone.
 */
export function printKubeconfigCommand({ index }: ExportContext): string {
  const file = '/etc/kubernetes/admin.conf';
  return index.topology.cluster.companyCa === true
    ? `chain=$(base64 -w 0 ${caChainFile}) && sed "s#certificate-authority-data: .*#certificate-authority-data: $chain#" ${file}`
    : `cat ${file}`;
}
