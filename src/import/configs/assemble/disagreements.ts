import { faultTexts } from '../../../design/model/provenance/faults.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts, message, type Localized } from '../../../design/model/message.ts';
import type { Claim, Disagreement } from '../../disagreement.ts';
import type { FileLine } from '../facts.ts';
import type { FoundBalancer } from './assemble-balancers.ts';
import { placed, type Evidence } from './evidence.ts';
import { formatFileLine } from './known-hosts.ts';

export const differs: Localized = {
  en: '{setting} is {value} here but {other} in {place}. {value} is used.',
};

const texts = localizedTexts({
  setting: 'Which {setting} does the cluster use?',
  port: 'Which port does the load balancer listen on?',
});

/** Settings that must be equal in all files, with their names in config files. */
const keywords = {
  endpoint: 'controlPlaneEndpoint',
  podSubnets: 'podSubnet',
  serviceSubnets: 'serviceSubnet',
  dnsDomain: 'dnsDomain',
  apiServerPort: 'secure-port',
  imageRegistry: 'imageRepository',
} as const;

function valueWithSource(value: unknown, at: FileLine): Claim {
  return { value, text: [value].flat().join(','), place: formatFileLine(at) };
}

/** Returns the settings of the cluster that have several values in the files. */
export function differingSettings(evidence: Evidence): Disagreement[] {
  return (Object.keys(keywords) as (keyof typeof keywords)[]).flatMap((about) => {
    const all = evidence.clusters.flatMap(({ settings: { [about]: value = '' }, at }) =>
      value === '' ? [] : [valueWithSource(value, at)],
    );
    const claims = all.filter((claim) => all.find(({ text }) => text === claim.text) === claim);
    const [first, ...others] = claims;
    if (first === undefined || others.length === 0) return [];
    const setting = keywords[about];
    // A conflict in the endpoint or port marks the design as incomplete, because they decide
    // whether clients reach the API.
    const at = evidence.clusters.find(({ settings }) => settings[about])?.at;
    if (at && (about === 'endpoint' || about === 'apiServerPort'))
      evidence.leaveOut(at, 'conflict', setting);
    const notes = others.map(({ text: other, place }) => {
      const note = message(differs, { setting, value: first.text, other, place });
      return message(placed, { places: [first.place], note });
    });
    return [{ about, question: message(texts.setting, { setting }), claims, notes }];
  });
}

/**
 * Returns the port of the API endpoint if nothing listens on it. If the files are accurate, this is
 * a real fault of the cluster, which a rule reports.
 * @param hasOwnPort whether the endpoint is a node proxy or external load balancer that listens on
 * this port
 */
export function unservedEndpointPort(
  evidence: Evidence,
  balancers: readonly FoundBalancer[],
  hasOwnPort: boolean,
): { readonly used: number; readonly disagreement?: Disagreement } | undefined {
  const fact = evidence.clusters.find(({ settings }) => (settings.endpoint ?? '') !== '');
  if (fact?.endpointPort === undefined) return undefined;
  const { at, endpointPort, endpointAddress, settings } = fact;
  if (balancers.length === 0) {
    return hasOwnPort || endpointPort === evidence.apiServerPort
      ? undefined
      : { used: endpointPort };
  }
  const address = canonicalIp(endpointAddress ?? settings.endpoint ?? '');
  const master = address === undefined ? undefined : evidence.findHost(address);
  // Reports nothing if the endpoint is a master's address, which bypasses the load balancer.
  if (master !== undefined && !balancers.some(({ machine }) => machine === master))
    return undefined;
  const [stated] = balancers.flatMap(({ places, settings: { port } }) =>
    port === undefined ? [] : places.map((place) => valueWithSource(port, place)),
  );
  const isServed =
    balancers.some(({ settings: { port } }) => port === endpointPort) ||
    evidence.proxies.some(({ otherPorts = [] }) => otherPorts.includes(endpointPort));
  if (stated === undefined || isServed) return undefined;
  const used = valueWithSource(endpointPort, at);
  const said = { place: `${used.place}, ${stated.place}`, about: used.text };
  return {
    used: endpointPort,
    disagreement: {
      about: 'port',
      question: message(texts.port),
      claims: [stated, used],
      notes: [message(faultTexts['other-port'], said)],
    },
  };
}
