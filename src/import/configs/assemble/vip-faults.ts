import type { Fault } from '../../../design/model/faults.ts';
import { canonicalIp } from '../../../design/model/ip.ts';
import type { VirtualAddressFact } from '../facts.ts';
import type { Evidence } from './evidence.ts';
import { placeText } from './known-hosts.ts';

/** kubeadm puts only the API endpoint, the master's own names and `certSANs` into the certificate. */
export function missingCertificateNames(
  { clusters }: Evidence,
  address: string,
): Fault<'not-in-certificate'>[] {
  const configs = clusters.filter(({ certificateNames }) => certificateNames !== undefined);
  const [config] = configs;
  const isIncluded = configs.some(({ certificateNames = [] }) =>
    certificateNames.some((name) => canonicalIp(name) === address),
  );
  return config === undefined || isIncluded
    ? []
    : [{ kind: 'not-in-certificate', place: placeText(config.at), about: address }];
}

/** kube-proxy removes all entries of IPVS that it did not make, unless it excludes their addresses. */
export function sharedIpvs(
  { clusters }: Evidence,
  facts: readonly VirtualAddressFact[],
  address: string,
): Fault<'shared-ipvs'>[] {
  const proxy = clusters.find(({ cleansIpvs }) => cleansIpvs);
  const vip = facts.find(({ usesIpvs }) => usesIpvs);
  if (proxy === undefined || vip === undefined) return [];
  const about = `${address}/${address.includes(':') ? 128 : 32}`;
  return [{ kind: 'shared-ipvs', place: `${placeText(vip.at)}, ${placeText(proxy.at)}`, about }];
}
