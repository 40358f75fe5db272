import type { ConfigNote, ConfigReader, ConfigReading } from '../facts.ts';
import { leftOutNote } from './notes.ts';
import { expandScriptVariables } from './shell-text.ts';

/**
 * Matches `${name}` and `$NAME`. A bare lower-case name is excluded, because NGINX has its own
 * `$host`.
 */
const variable = /(?<![\\$])\$(?:\{([A-Za-z_]\w*)(?:[-:[][^{}\n]{0,200})?\}|([A-Z][A-Z0-9_]*))/g;

/**
 * Lines whose variables are ignored: comments, and `script` or `notify` commands, which expand them
 * at run time.
 */
const withoutValue = /^\s*(?:[#!]|script |notify)/;

/** Test values to substitute for a variable, one of each type that readers parse. */
const probes = ['7', '192.0.2.7', 'v1.7.7', 'http', 'true'];

/**
 * Limits the probed variables, because each probe parses the file again. Any further ones are
 * reported untested.
 */
const mostProbed = 20;

/** Without `keys`, which hold every value of a file, also those that the design does not use. */
const factsAsJson = (reading: ConfigReading): string =>
  JSON.stringify(reading.ok && reading.facts.map((fact) => ({ ...fact, keys: undefined })));

/**
 * Reports unset variables that affect the import. It substitutes each of `probes` and checks
 * whether the facts change, so a variable in a log format is not reported.
 */
export function unsetVariableNotes(reader: ConfigReader, text: string, file: string): ConfigNote[] {
  // Skips check scripts, whose variables are normal, and units with an `EnvironmentFile`, which is
  // imported separately.
  if (reader.id === 'check-script' || /^EnvironmentFile=/m.test(text)) return [];
  const lines = new Map<string, number>();
  for (const [at, line] of text.split('\n').entries()) {
    for (const [, braced, plain = ''] of withoutValue.test(line) ? [] : line.matchAll(variable)) {
      if (!lines.has(braced ?? plain)) lines.set(braced ?? plain, at + 1);
    }
  }
  if (lines.size === 0) return [];
  const facts = factsAsJson(reader.read(text, file));
  const affectsFacts = (name: string): boolean =>
    probes.some((probe) => {
      const filled = text.replace(variable, (mark, a, b) => ((a ?? b) === name ? probe : mark));
      return factsAsJson(reader.read(filled, file)) !== facts;
    });
  // Variables that the file itself assigns do not count, because the readers expand them.
  const unset = new Set(
    Array.from(expandScriptVariables(text).matchAll(variable), ([, a, b]) => a ?? b),
  );
  return [...lines]
    .filter(([name]) => unset.has(name))
    .filter(([name], at) => at >= mostProbed || affectsFacts(name))
    .map(([name, line]) => leftOutNote({ file, line }, 'variable', name));
}
