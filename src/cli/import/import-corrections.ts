import { message, localizedTexts } from '../../design/model/message.ts';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import {
  parseCorrectedKind,
  readingNames,
  type Correction,
} from '../../import/mermaid/corrections.ts';
import { CliError } from '../cli-error.ts';
import type { OptionValues } from '../command.ts';
import { listOrNone } from '../shared-texts.ts';

const texts = localizedTexts({
  reading:
    '--as {node}={value}: choose {known}. Join several roles with +, and add *1 to *64 to set a count.',
  noShape: 'The diagram has no shape with ID {id}. Valid IDs: {known}.',
  pair: '--{name} {text}: use NODE=VALUE.',
});

/**
 * Parses `--as NODE=READING`, `--host NODE=HOST` and `--zone NODE=ZONE` into one correction per
 * node. Throws CliError for an invalid one.
 */
export function parseImportCorrections(options: OptionValues): readonly Correction[] {
  const corrections = new Map<string, Correction>();
  const add = (node: string, said: Omit<Correction, 'node'>): void => {
    corrections.set(node, { ...corrections.get(node), ...said, node });
  };
  for (const [node, value] of keyValueOption(options, 'as')) {
    const [counted, times] = /[*x×]\s*(\d+)$/.exec(value) ?? [];
    const reading = counted === undefined ? value : value.slice(0, -counted.length).trimEnd();
    const count = times === undefined ? undefined : Number(times);
    if (
      parseCorrectedKind(reading) === undefined ||
      (count !== undefined && (count < 1 || count > 64))
    ) {
      throw new CliError(message(texts.reading, { node, value, known: readingNames }));
    }
    add(node, { as: reading, ...(count === undefined ? {} : { count }) });
  }
  for (const [node, host] of keyValueOption(options, 'host')) add(node, { host });
  for (const [node, zone] of keyValueOption(options, 'zone')) add(node, { zone });
  return [...corrections.values()];
}

/** Throws CliError if a correction names a shape that is in no chosen diagram. */
export function refuseUnknownShapes(
  corrections: readonly Correction[],
  candidates: readonly ImportCandidate[],
): void {
  const known = new Set(
    candidates.flatMap(({ drawing }) => [
      ...(drawing?.flowchart.vertices.map(({ id }) => id) ?? []),
      ...(drawing?.flowchart.subgraphs.map(({ id }) => id) ?? []),
    ]),
  );
  for (const { node, host, zone } of corrections) {
    for (const id of [node, host, zone]) {
      if (id === undefined || id === '' || known.has(id)) continue;
      const some = [...known].slice(0, 20);
      throw new CliError(message(texts.noShape, { id, known: listOrNone(some) }));
    }
  }
}

function keyValueOption(options: OptionValues, name: string): (readonly [string, string])[] {
  const values = options[name];
  if (!Array.isArray(values)) return [];
  return values.map((value) => {
    const text = String(value);
    const at = text.indexOf('=');
    if (at < 1) throw new CliError(message(texts.pair, { name, text }));
    return [text.slice(0, at), text.slice(at + 1)] as const;
  });
}
