import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runJob } from '../jobs/client.ts';
import type { JobInput, JobName, JobResult } from '../jobs/jobs.ts';
import { runTaskWithProgress } from './long-task.ts';
import type { Workspace } from './workspace.tsx';

const texts = localizedTexts({
  applying: 'Applying the change…',
  outdated: 'The design was edited in the meantime, so the change was not applied. Try again.',
  failed: 'The change could not be applied: {error}. The design is unchanged.',
});

/** Up to this number of hosts, an edit of all of them is done before a worker could answer. */
export const mostHostsWithoutWorker = 300;

/**
 * Plans an edit that can touch every host, and passes the result to `apply`. A small design is
 * planned at once by `planHere`, and a large one by a job, with progress. `apply` is not called if
 * the user cancels, or if the open design is no longer that of `input`.
 */
export async function runLongEdit<Name extends JobName>(
  { document, session }: Pick<Workspace, 'document' | 'session'>,
  edit: {
    readonly job: Name;
    readonly input: JobInput<Name> & { readonly topology: Topology };
    readonly planHere: (input: JobInput<Name>) => JobResult<Name>;
    readonly apply: (planned: JobResult<Name>) => void;
  },
): Promise<void> {
  const { job, input, planHere, apply } = edit;
  if (input.topology.hosts.length <= mostHostsWithoutWorker) return apply(planHere(input));
  const { notify } = session.getState();
  return runTaskWithProgress(session, texts.applying, (signal) =>
    runJob(job, input, { signal }).then(
      (planned) => {
        if (document.getState().topology === input.topology) apply(planned);
        else notify('warning', message(texts.outdated));
      },
      (error: unknown) => {
        if (!signal.aborted) notify('error', message(texts.failed, { error: String(error) }));
      },
    ),
  );
}
