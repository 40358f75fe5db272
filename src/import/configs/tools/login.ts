import { localizedTexts } from '../../../design/model/message.ts';
import { clusterSchema } from '../../../design/model/schema/cluster.ts';
import type { Cluster } from '../../../design/model/topology.ts';
import { usualAccess } from '../../../design/site/access.ts';
import type { ClusterFact } from '../facts.ts';
import { readPort } from '../kubernetes/kubernetes-values.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import type { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';

const texts = localizedTexts({
  logins:
    'The hosts have different SSH logins, but a design uses one login for all hosts. Enter the user in Hosts, and the port and jump host in Settings.',
});

/** How an installer logs in to a host, as far as its file says so. */
export interface GivenLogin {
  readonly line: number;
  readonly user: string | undefined;
  readonly port: string | undefined;
  readonly jumpHost?: string | undefined;
}

/**
 * Returns a fact with the SSH settings that all hosts share, omitting defaults. Adds a note if they
 * differ.
 */
export function sshLoginFacts(
  logins: readonly GivenLogin[],
  file: string,
  notes: FileNotes,
): ClusterFact[] {
  const [first] = logins;
  let differ = false;
  const sharedValue = (part: 'user' | 'port' | 'jumpHost'): string | undefined => {
    const [one, ...others] = new Set(logins.flatMap((login) => login[part] ?? []));
    if (others.length > 0) differ = true;
    return others.length > 0 || one === undefined || hasPlaceholder(one) ? undefined : one;
  };
  const user = sharedValue('user');
  const port = readPort(sharedValue('port'));
  const settings = omitUndefined<Pick<Cluster, 'sshUser' | 'sshPort' | 'sshJumpHost'>>({
    sshUser: user === usualAccess.sshUser ? undefined : validSshSetting('sshUser', user),
    sshPort: port === usualAccess.sshPort ? undefined : port,
    sshJumpHost: validSshSetting('sshJumpHost', sharedValue('jumpHost')),
  });
  if (differ) notes.add(first?.line ?? 1, texts.logins);
  return Object.keys(settings).length === 0
    ? []
    : [{ kind: 'cluster', at: { file, line: first?.line ?? 1 }, settings }];
}

function validSshSetting(
  name: 'sshUser' | 'sshJumpHost',
  text: string | undefined,
): string | undefined {
  return clusterSchema.shape[name].safeParse(text).success ? text : undefined;
}

/** Returns the jump host in options of ssh: `-J host` or `-o ProxyJump=host`. */
export function jumpHostIn(options: string | undefined): string | undefined {
  const words = (options ?? '').replaceAll(/["']/g, '').split(/[\s=]+/);
  const at = words.findIndex((word) => /^(?:-J|(?:-o)?ProxyJump)$/i.test(word));
  return at < 0 ? undefined : words[at + 1];
}
