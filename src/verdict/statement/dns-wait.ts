import { impliedProxyOf } from '../../design/graph/installer-proxy.ts';
import { apiEndpointOf } from '../../design/graph/endpoint-target.ts';
import { backendsOf, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  openConnectionWait,
  dnsFallbackSeconds,
} from '../../design/model/load-balancing/dns-settings.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';

const texts = localizedTexts({
  wait: 'kubectl and kubelets wait up to {wait} s for each unreachable address, and {open} s on open connections. Other clients may behave differently',
  outside:
    'kubectl waits up to {wait} s for each unreachable address, and {open} s on open connections. Other clients may behave differently',
});

/**
 * Returns a note on how long clients wait before they try the next address, if the API endpoint is
 * a DNS name with several addresses.
 */
export function dnsWaitNotes(index: TopologyIndex): Message[] {
  const endpoint = apiEndpointOf(index);
  const addresses = endpoint?.kind === 'dns' ? backendsOf(index, endpoint.id).length : 0;
  if (addresses < 2) return [];
  const text = impliedProxyOf(index) === undefined ? texts.wait : texts.outside;
  return [message(text, { wait: dnsFallbackSeconds(1, addresses), open: openConnectionWait })];
}
