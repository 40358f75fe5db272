import { message, type Message } from '../../design/model/message.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';

/** Names the flow `service` for those who open firewalls only for a load balancer. */
export function describePodsToApi({ index, site }: ExportContext): Message | false {
  const text = {
    en: 'All masters and workers must also be able to reach {masters} directly on {port}, because pods connect to the masters’ own addresses through the `kubernetes` Service.',
  };
  const masters = site.controlPlanes.map(({ address, name }) => inlineCode(address ?? name));
  const port = inlineCode(`tcp/${index.topology.cluster.apiServerPort}`);
  return masters.length > 0 && message(text, { masters, port });
}
