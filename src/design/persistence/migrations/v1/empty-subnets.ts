import { isRecord, type Fields } from '../../../model/utils/is-record.ts';
import { listIn } from '../raw-values.ts';

const templateSubnet = '10.0.0.0/24';

/**
 * Replaces the stretched host subnets without a `cidr`, in which v1 kept a template's assumption that
 * the zones share a VLAN. While all addresses are placeholders, such a subnet becomes the template's
 * placeholder again. Otherwise it is removed, because it must not pass for the user's word.
 */
export function withoutEmptyStretchedSubnets(document: Fields): Fields {
  const { network, checks, hosts, endpoints } = document;
  if (!isRecord(network)) return document;
  const subnets = listIn(network['hostSubnets']);
  const stated = subnets.filter(
    (each) => !isRecord(each) || each['stretched'] !== true || each['cidr'] !== '',
  );
  if (stated.length === subnets.length) return document;
  const examples = isRecord(checks) ? listIn(checks['examples']) : [];
  const addresses = [...listIn(hosts), ...listIn(endpoints)]
    .filter(isRecord)
    .flatMap((each) => each['addresses'] ?? each['address'] ?? []);
  const isSketch =
    addresses.every((each) => each === '' || examples.includes(each)) &&
    !stated.some((each) => isRecord(each) && each['cidr'] === templateSubnet);
  if (!isSketch || !isRecord(checks))
    return { ...document, network: { ...network, hostSubnets: stated } };
  return {
    ...document,
    network: { ...network, hostSubnets: [...stated, { cidr: templateSubnet, stretched: true }] },
    checks: { ...checks, examples: [...examples, templateSubnet] },
  };
}
