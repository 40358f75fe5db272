import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { isInstallerAssumed } from '../../design/model/provenance/running-cluster.ts';
import {
  gapsOfConfigFiles,
  unfilledValuesOf,
  type OpenValue,
} from '../../design/site/open-values.ts';
import { hasTwoDownloads, type BundleDownload } from './download.ts';

/** The values that `download` needs beyond `unfilledValuesOf`. */
export function gapsOfDownload(
  index: TopologyIndex,
  download: BundleDownload,
): readonly OpenValue[] {
  return download === 'configs' && hasTwoDownloads(index.topology) ? gapsOfConfigFiles(index) : [];
}

/** The blue values of Hosts: all that make `download` a draft, and an assumed installer. */
export function valuesToFill(index: TopologyIndex, download: BundleDownload): readonly OpenValue[] {
  const isAsked = index.controlPlanes.length > 0 && isInstallerAssumed(index.topology);
  return [
    ...(isAsked ? [{ what: 'installer', example: undefined } as const] : []),
    ...unfilledValuesOf(index),
    ...gapsOfDownload(index, download),
  ];
}
