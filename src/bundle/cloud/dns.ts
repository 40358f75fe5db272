import { commentBlock, joinFileLines } from '../../format/text.ts';
import { ipFamily } from '../../design/model/network/ip.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Exporter, ExportResult } from '../exporter.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { timeToLiveOf } from '../../design/model/load-balancing/dns-settings.ts';

export const zoneFile = 'dns/api.zone';

const texts = localizedTexts({
  name: 'DNS endpoint “{endpoint}” has no records, because the API endpoint is not a DNS name. Enter the API’s DNS name in the Hosts panel.',
  addresses:
    'DNS endpoint “{endpoint}” has no records, because it is not connected to any host with a valid address. Connect it to one.',
});

/** `dns/api.zone`: records of a DNS endpoint, in the form of a zone file (RFC 1035, section 5). */
export const dnsExporter: Exporter = {
  id: 'dns',
  title: { en: 'DNS records' },
  export: ({ site, header }) => {
    const { endpoint, host, addresses } = site.endpoint;
    if (endpoint?.kind !== 'dns') return { files: [], notes: [] };
    const timeToLive = timeToLiveOf(endpoint);
    const name = host === undefined ? undefined : dnsName(host);
    const about = { endpoint: endpoint.name };
    const absentFileResult = (said: Message): ExportResult => ({
      files: [],
      notes: [{ ...said, path: zoneFile, absent: true }],
    });
    if (name === undefined) return absentFileResult(message(texts.name, about));
    if (addresses.length === 0) return absentFileResult(message(texts.addresses, about));
    // Writes no zone file, because static records have no health checks. The page for the network
    // team requests the DNS name instead.
    if (endpoint.healthChecks === true) return { files: [], notes: [] };
    const content = joinFileLines([
      ...commentBlock(
        [
          header,
          `Resolvers cache records for ${timeToLive} s, so a removed record is still used for that long.`,
        ],
        ';',
      ),
      ...addresses.map(
        (address) =>
          `${name}. ${timeToLive} IN ${ipFamily(address) === 'IPv6' ? 'AAAA' : 'A'} ${address}`,
      ),
    ]);
    return { files: [{ path: zoneFile, content, mode: 0o644, syntax: 'text' }], notes: [] };
  },
};
