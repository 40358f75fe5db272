import type { SiteHost } from '../../design/site/site-host.ts';
import { kubectl, onHost, retryCommand } from '../shell/remote.ts';
import { stepCommands, stepText, type StepCommands, type StepText } from '../shell/step.ts';

const inSystem = `${kubectl} -n kube-system`;

/** Prints a field of each CoreDNS pod that gets requests. */
const serving = (field: string): string =>
  `${inSystem} get endpointslices -l k8s-app=kube-dns -o jsonpath="{.items[*].endpoints[?(@.conditions.ready==true)].${field}}"`;

const isSpread = `dns=$(${serving('nodeName')}) && echo "CoreDNS runs on: $dns" && printf "%s\\n" $dns | grep -qvxF "\${dns%% *}"`;

/**
 * The end of everything that adds nodes. Both CoreDNS pods start on the first master, and nothing moves
 * them. One pod is deleted, and its successor avoids the other one. A restart of the Deployment could
 * put both new pods on the same second node.
 * @param through a master that runs
 */
export function spreadCoreDns(
  through: SiteHost,
): Record<'run' | 'check', (StepText | StepCommands)[]> {
  const moveOne = `set -- $(${serving('targetRef.name')}); [ $# -lt 2 ] || ${inSystem} delete pod "$1"`;
  return {
    run: [
      stepText({
        en: 'If all CoreDNS pods are on one host, move one. Otherwise pods cannot resolve names for minutes after that host fails.',
      }),
      stepCommands(
        retryCommand(
          onHost(through, `spread() { ${isSpread}; }; spread || { ${moveOne}; spread; }`),
        ),
      ),
    ],
    check: [
      stepText({ en: 'CoreDNS runs on at least two hosts.' }),
      stepCommands(retryCommand(onHost(through, isSpread))),
    ],
  };
}
