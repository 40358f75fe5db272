import { existsSync } from 'node:fs';
import { solveGoal } from '../../advice/goal/answer.ts';
import { message, joinMessagesWith, localizedTexts } from '../../design/model/message.ts';
import { templateById, templates } from '../../design/model/templates/registry.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import { CliError } from '../cli-error.ts';
import type { CliEnvironment } from '../command.ts';
import { parseDesignGoal } from '../design/goal-options.ts';
import { designNameFromPath, hasDesignExtension } from '../output/numbered-file-name.ts';
import { isShareLinkArgument } from '../input/read-bytes.ts';
import { sharedTexts } from '../shared-texts.ts';
import type { RequestedChanges } from './changes.ts';
import { isHostListChoice, applyHostListChoices } from './list-choices.ts';
import { readDesignWithNotes, type DesignSource } from './read-design-with-notes.ts';
import { toShortLine, shortMessage, type Voice } from './voice.ts';

const texts = localizedTexts({
  missing: '{file} does not exist. To create it, specify hosts, a goal, or a design to start from.',
  extension: '{file}: a design file name must end in .json or .yaml, such as prod.topology.json.',
  noStart: '{path} is not a file, a directory or a template. Templates: {templates}.',
  placeholders:
    'The names, addresses and backup target are placeholders. Replace them with real values.',
  somePlaceholders:
    'The API endpoint and backup target are placeholders. Replace them with real values.',
  helps: 'What would help: {remedies}.',
});

/** The design from which a new file starts. Throws CliError if the changes name none. */
export async function newDesign(
  file: string,
  changes: RequestedChanges,
  environment: CliEnvironment,
  voice: Voice,
): Promise<DesignSource> {
  const {
    topology,
    notes,
    isList = false,
  } = await startingDesign(file, changes, environment, voice);
  const metadata = { ...topology.metadata, name: designNameFromPath(file) };
  return { topology: { ...topology, metadata }, notes, isList };
}

/** Throws CliError unless the file name ends in .json, .yaml or .yml, which decides the format. */
export function assertDesignExtension(file: string, { refuse }: Voice): void {
  if (!hasDesignExtension(file)) refuse(texts.extension, { file });
}

async function startingDesign(
  file: string,
  changes: RequestedChanges,
  environment: CliEnvironment,
  voice: Voice,
): Promise<DesignSource> {
  const { from, hosts = [], apply = [] } = changes;
  if (from === 'empty' && !existsSync(from)) return { topology: emptyTopology(''), notes: [] };
  if (from !== undefined) {
    if (
      !existsSync(from) &&
      !isShareLinkArgument(from) &&
      from !== '-' &&
      templateById(from) === undefined
    )
      voice.refuse(texts.noStart, { path: from, templates: templates.map(({ id }) => id) });
    const source = await readDesignWithNotes(from, environment, voice, (candidate, config) =>
      applyHostListChoices(candidate, config, apply.filter(isHostListChoice), voice),
    );
    return source.from === 'template'
      ? { ...source, notes: [voice.say(texts.placeholders)] }
      : source;
  }
  if (isGoalSearch(changes)) return smallestDesign(changes, voice);
  if (hosts.length === 0) voice.refuse(texts.missing, { file });
  return { topology: emptyTopology(''), notes: [] };
}

/**
 * Whether Quorate must search for a design that reaches the goal `survive`, because no start design
 * or control plane roles are given.
 */
export function isGoalSearch({ from, survive, hosts = [] }: RequestedChanges): boolean {
  return (
    from === undefined &&
    survive !== undefined &&
    hosts.every(({ roles = [] }) => roles.every((role) => role === 'worker'))
  );
}

function smallestDesign(
  { survive, zones, hosts = [], set = {} }: RequestedChanges,
  voice: Voice,
): DesignSource {
  const rows = hosts
    .filter(({ roles }) => roles === undefined)
    .map(({ name, address = '', zone = '' }) => [name, address, zone].map(toShortLine).join('\t'));
  const list = rows.length === 0 ? undefined : ['name\taddress\tzone', ...rows].join('\n');
  const { 'cluster.environment': environment, 'cluster.installer': installer } = set;
  const options = {
    survive,
    zones,
    ...(typeof environment === 'string' && { environment }),
    ...(typeof installer === 'string' && installer !== '' && { installer }),
  };
  const { heading, choices, impossible } = solveGoal(parseDesignGoal(options, list));
  const [recommended] = choices;
  const notes = [voice.say(list === undefined ? texts.placeholders : texts.somePlaceholders)];
  if (recommended !== undefined) return { topology: recommended.design, notes };
  const remedies = impossible?.remedies.map(({ label }) => label) ?? [];
  const lines = [
    ...[heading, impossible?.reason ?? []].flat(),
    ...(remedies.length > 0 ? [message(texts.helps, { remedies })] : []),
  ];
  throw new CliError(joinMessagesWith(sharedTexts.lines, lines.map(shortMessage)));
}
