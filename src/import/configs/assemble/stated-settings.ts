import type { Fault } from '../../../design/model/provenance/faults.ts';

/** Removes unknown values and an empty list of faults, which a design does not store. */
export function statedSettings<Settings extends { readonly faults?: readonly Fault[] | undefined }>(
  settings: Settings,
): Settings {
  const isStated = ([key, value]: [string, unknown]): boolean =>
    value !== undefined && (key !== 'faults' || settings.faults?.length !== 0);
  return Object.fromEntries(Object.entries(settings).filter(isStated)) as Settings;
}
