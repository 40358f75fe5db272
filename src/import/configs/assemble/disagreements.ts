import { faultTexts, type Fault } from '../../../design/model/faults.ts';
import { canonicalIp } from '../../../design/model/ip.ts';
import { localizedTexts, message, type Localized } from '../../../design/model/message.ts';
import type { Claim, Disagreement } from '../../disagreement.ts';
import type { FileLine } from '../facts.ts';
import type { FoundBalancer } from './assemble-balancers.ts';
import { placed, type Evidence } from './evidence.ts';
import { placeText } from './known-hosts.ts';

export const differs: Localized = {
  en: '{setting} is {value} here but {other} in {place}. {value} is used.',
};

const texts = localizedTexts({
  setting: 'Which {setting} does the cluster have?',
  port: 'On which port does the load balancer listen?',
  unanswered:
    'clients use port {port}, but the API servers listen on {other}, and no file shows what listens on {port}. The design uses {other}. If a load balancer listens there, add its config. Otherwise clients cannot reach the API.',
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

function claimOf(value: unknown, at: FileLine): Claim {
  return { value, text: [value].flat().join(','), place: placeText(at) };
}

/** Returns the settings of the cluster that have several values in the files. */
export function differingSettings({ clusters }: Evidence): Disagreement[] {
  return (Object.keys(keywords) as (keyof typeof keywords)[]).flatMap((about) => {
    const all = clusters.flatMap(({ settings: { [about]: value = '' }, at }) =>
      value === '' ? [] : [claimOf(value, at)],
    );
    const claims = all.filter((claim) => all.find(({ text }) => text === claim.text) === claim);
    const [first, ...others] = claims;
    if (first === undefined || others.length === 0) return [];
    const setting = keywords[about];
    const notes = others.map(({ text: other, place }) => {
      const note = message(differs, { setting, value: first.text, other, place });
      return message(placed, { places: [first.place], note });
    });
    return [{ about, question: message(texts.setting, { setting }), claims, notes }];
  });
}

/**
 * Finds load balancers that all listen on other ports than clients use. If both files are right,
 * that is a fault of the cluster.
 */
export function unusedPort(
  evidence: Evidence,
  balancers: readonly FoundBalancer[],
): { readonly fault: Fault<'other-port'>; readonly disagreement: Disagreement } | undefined {
  const fact = evidence.clusters.find(({ settings }) => (settings.endpoint ?? '') !== '');
  if (fact?.endpointPort === undefined) return undefined;
  const { at, endpointPort, endpointAddress, settings } = fact;
  const address = canonicalIp(endpointAddress ?? settings.endpoint ?? '');
  const master = address === undefined ? undefined : evidence.find(address);
  // An endpoint that is a master's address bypasses the load balancer.
  if (master !== undefined && !balancers.some(({ machine }) => machine === master))
    return undefined;
  const [stated] = balancers.flatMap(({ places, settings: { port } }) =>
    port === undefined ? [] : places.map((place) => claimOf(port, place)),
  );
  const isServed =
    balancers.some(({ settings: { port } }) => port === endpointPort) ||
    evidence.proxies.some(({ otherPorts = [] }) => otherPorts.includes(endpointPort));
  if (stated === undefined || isServed) return undefined;
  const used = claimOf(endpointPort, at);
  const said = { place: `${used.place}, ${stated.place}`, about: used.text };
  return {
    fault: { kind: 'other-port', ...said },
    disagreement: {
      about: 'port',
      question: message(texts.port),
      claims: [stated, used],
      notes: [message(faultTexts['other-port'], said)],
    },
  };
}

/** Adds a note if clients use another port than the API servers, with nothing in between. */
export function noteUnansweredPort(evidence: Evidence): void {
  const fact = evidence.clusters.find(({ endpointPort }) => endpointPort !== undefined);
  if (fact === undefined || fact.endpointPort === evidence.apiServerPort) return;
  const [port, other] = [String(fact.endpointPort), String(evidence.apiServerPort)];
  evidence.note(fact.at, texts.unanswered, { port, other });
}
