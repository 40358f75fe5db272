import { retryCommand, onHost, curlCheck } from '../../../bundle/shell/remote.ts';
import { stepText, stepCommands } from '../../../bundle/shell/step.ts';
import type { ApiEndpoint } from '../../../design/site/api-endpoint.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import { urlHost } from '../../../design/site/site.ts';
import type { PlanItem } from '../../change-plan.ts';
import { PlanDraft } from '../../plan-draft.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';

/** Fails unless the API responds at the endpoint that clients use now. */
export function apiRespondsCheck(draft: PlanDraft): PlanItem[] {
  const master = livingMaster(draft);
  const { endpoint } = draft.site;
  if (master === undefined) return [];
  const own = `localhost:${draft.now.cluster.apiServerPort}`;
  return [
    stepText({ en: 'The API responds at the endpoint that clients use.' }),
    stepCommands(
      waitForApiAt(master, endpoint.host === undefined ? own : apiHostAndPort(endpoint)),
    ),
  ];
}

/**
 * Returns a command that waits until `/readyz` succeeds at `server`. It runs on a master, because
 * the operator's computer may not resolve the API's name.
 * @param server `host:port`
 */
export function waitForApiAt(master: SiteHost, server: string): string {
  return retryCommand(onHost(master, curlCheck(`https://${server}/readyz`)));
}

/** Returns `host:port`, as in the `server` URL of a kubeconfig. */
export function apiHostAndPort({ host, port }: Pick<ApiEndpoint, 'host' | 'port'>): string {
  return `${urlHost(host ?? '')}:${port}`;
}
