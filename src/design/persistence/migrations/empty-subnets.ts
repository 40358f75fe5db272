import { isRecord, type Fields } from '../../model/utils/is-record.ts';

/**
 * Removes the stretched host subnets without a `cidr`. In v1, a template's subnet stayed in that form
 * once the hosts had real addresses, and it must not pass for the user's word that sites share a VLAN.
 */
export function withoutEmptyStretchedSubnets(document: Fields): Fields {
  const { network } = document;
  if (!isRecord(network) || !Array.isArray(network['hostSubnets'])) return document;
  const hostSubnets = network['hostSubnets'].filter(
    (each) => !isRecord(each) || each['stretched'] !== true || each['cidr'] !== '',
  );
  return { ...document, network: { ...network, hostSubnets } };
}
