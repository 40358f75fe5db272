import { isRecord, type Fields } from '../../../model/utils/is-record.ts';

/**
 * Sets `checks.running` and removes `checks.imported`. In v1, a file without `running` showed only by
 * the traces of an import of configs that its cluster runs.
 */
export function withRunningStated(document: Fields): Fields {
  if (!isRecord(document['checks'])) return document;
  const { imported, ...checks } = document['checks'];
  const { cluster } = document;
  const isUnknown = (fact: string): boolean =>
    [checks['unknown']].flat().some((each) => isRecord(each) && each['fact'] === fact);
  const lacksVersion =
    isUnknown('kubernetes-version') || !isRecord(cluster) || !('kubernetesVersion' in cluster);
  const hasTraces =
    typeof checks['runningVersion'] === 'string' ||
    isUnknown('etcd-quota') ||
    isUnknown('other-files') ||
    // A list of hosts got `imported` too, once its questions were answered.
    (imported === true && lacksVersion);
  if (hasTraces) return { ...document, checks: { ...checks, running: checks['running'] ?? true } };
  return imported === undefined ? document : { ...document, checks };
}
