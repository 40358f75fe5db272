import { hasTwoDownloads, type BundleDownload } from '../../bundle/config-files/download.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { UsageError } from '../cli-error.ts';
import { readExport } from '../input/read-export.ts';

const texts = localizedTexts({
  both: '{configs} and {installer} produce two different bundles. Export each to its own directory or zip.',
  onlyOne: '{flag} has no effect, because only one type of bundle is available for this design.',
  configs: 'Exported “Config files”. For “Install scripts”, add {flag}.',
  kept: 'Exported “Install scripts”, to match the existing export in {output}. For “Config files”, add {flag}.',
});

const flagNames = { configs: 'config-files', installer: 'install-scripts' } as const;

export interface ChosenDownload {
  readonly download: BundleDownload;
  /** Says that an earlier export has decided, or that the flag has no effect. */
  readonly notes: readonly Message[];
  /** Names the other download, if this one is only the default. An agent's tool describes both. */
  readonly hint?: Message;
}

/**
 * Chooses what to write to `output`: the download that a flag names, else the one that is there
 * already, else “Config files”. Throws UsageError if both flags are set.
 * @param spell writes the name of a flag as its user types it
 */
export async function chooseDownload(
  topology: Topology,
  output: string,
  flags: Readonly<Record<string, unknown>>,
  spell: (name: string) => string,
): Promise<ChosenDownload> {
  const spelled = { configs: spell(flagNames.configs), installer: spell(flagNames.installer) };
  const [named, another] = (['configs', 'installer'] as const).filter(
    (each) => flags[flagNames[each]] === true,
  );
  if (another !== undefined) throw new UsageError(message(texts.both, spelled));
  if (!hasTwoDownloads(topology)) {
    const notes = named === undefined ? [] : [message(texts.onlyOne, { flag: spelled[named] })];
    return { download: 'installer', notes };
  }
  if (named !== undefined) return { download: named, notes: [] };
  return (await hasInstallScripts(output))
    ? { download: 'installer', notes: [message(texts.kept, { output, flag: spelled.configs })] }
    : { download: 'configs', notes: [], hint: message(texts.configs, { flag: spelled.installer }) };
}

/** False for the export of a design with only one download, because nobody chose its kind. */
async function hasInstallScripts(output: string): Promise<boolean> {
  const earlier = await readExport(output);
  if (earlier?.isWhole !== true) return false;
  return earlier.design === undefined || hasTwoDownloads(earlier.design);
}
