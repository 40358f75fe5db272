import { isHealthCheckedDns } from '../../design/model/load-balancing/dns-settings.ts';
import { dnsName, type ApiEndpoint } from '../../design/site/api-endpoint.ts';
import type { Site, SiteHost } from '../../design/site/site.ts';
import { command } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { onAll } from '../shell/remote.ts';
import { byHand, stepCommands, type StepCommands } from '../shell/step.ts';

export function healthCheckedApiName({
  endpoint: { endpoint, host = '' },
}: Site): string | undefined {
  return isHealthCheckedDns(endpoint) ? dnsName(host) : undefined;
}

/**
 * Returns a check that `nodes` resolve the API's health-checked name through DNS, bypassing
 * `/etc/hosts`. One pool address is enough, because DNS leaves out masters that have not joined
 * yet.
 */
export function gslbLookupCheck(
  { host = '', addresses }: ApiEndpoint,
  nodes: readonly SiteHost[],
): StepCommands {
  // `--synthesize=no`, because systemd-resolved would otherwise answer from /etc/hosts.
  const resolved = command('resolvectl', 'query', '--synthesize=no', host);
  const plain = command('getent', '-s', 'dns', 'ahosts', host);
  const look = `found=$(if resolvectl status >/dev/null 2>&1; then ${resolved}; else ${plain}; fi)`;
  const patterns = addresses.flatMap((address) => ['-e', address]);
  const has =
    patterns.length === 0 ? '' : ` && echo "$found" | ${command('grep', '-qwF', ...patterns)}`;
  const fail = `{ echo "the DNS does not resolve ${host} to a member of its pool"; exit 1; }`;
  return stepCommands(onAll(nodes, `${look}${has} || ${fail}`));
}

/**
 * Returns the manual step that asks the network team for a DNS name with health checks.
 * @param page the path of the page for the network team
 */
export function requestGslbName(
  front: ApiEndpoint,
  page: string,
  isDone?: StepCommands,
): ReturnType<typeof byHand> {
  return byHand(
    {
      en: 'Give {page} to the network team, and ask them to set up {name} in DNS with health checks. The nodes need this DNS record, because their new `/etc/hosts` does not list the name.',
    },
    { page: inlineCode(page), name: inlineCode(front.host ?? '') },
    isDone,
  );
}
