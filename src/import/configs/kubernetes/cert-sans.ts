import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { toHostReference, isLoopback, readAddressPort } from '../text/address-port.ts';
import type { ClusterFact, HostFact } from '../facts.ts';
import type { KubeadmContext } from './kubeadm-context.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

const texts = localizedTexts({
  masters: 'the masters {names} were inferred from the names in the certificates.',
});

/**
 * Returns the masters in the certificates: two or more names that differ only by a number, each
 * with an address. A name alone is not enough, because other files may have another name for the
 * same host.
 * @param endpoint the API endpoint, which is not a master
 */
export function mastersOfCertificate(
  document: ConfigValue,
  endpoint: string,
  { file, notes }: KubeadmContext,
): (HostFact | ClusterFact)[] {
  const lists = [
    document.at('apiServer', 'certSANs') ?? document.at('apiServerCertSANs'),
    // The certificates of stacked etcd also name the masters.
    document.at('etcd', 'local', 'serverCertSANs'),
    document.at('etcd', 'local', 'peerCertSANs'),
  ].filter((each) => each !== undefined);
  const [list] = lists;
  const all = [
    ...new Set(lists.flatMap((each) => each.items() ?? []).flatMap((item) => item.text() ?? [])),
  ];
  const numbered = all.filter((text) => canonicalIp(text) === undefined && /\d/.test(text));
  const stem = (text: string): string => text.replace(/(?<!\d)\d+(?=\D*$)/, '#');
  const names =
    numbered
      .map((first) => numbered.filter((text) => stem(text) === stem(first)))
      .find((group) => group.length > 1) ?? [];
  if (list === undefined || names.length === 0) return [];
  const addresses = all.filter(
    (text) => canonicalIp(text) !== undefined && !isLoopback(text) && text !== endpoint,
  );
  // If there are more addresses than names, only those that etcd also uses count.
  const members = (document.at('etcd', 'endpoints')?.items() ?? []).map(
    (item) => readAddressPort(item.text() ?? '').host,
  );
  const own =
    addresses.length === names.length
      ? addresses
      : addresses.filter((address) => members.includes(address));
  // If the endpoint is listed between two master names, it is a master's address, so names and
  // addresses cannot be paired.
  const place = all.indexOf(endpoint);
  const isOfMaster = names.includes(all[place - 1] ?? '') && names.includes(all[place + 1] ?? '');
  if (own.length !== names.length || isOfMaster) {
    return [{ kind: 'cluster', at: { file, line: list.line }, settings: {}, certified: names }];
  }
  notes.add(list.line, texts.masters, { names });
  return names.map((name, at) => ({
    kind: 'machine',
    at: { file, line: list.line },
    machine: toHostReference(own[at] ?? '', name),
    roles: ['control-plane'],
  }));
}
