import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  isInstallerAssumed,
  isRunningCluster,
} from '../../design/model/provenance/running-cluster.ts';
import { lacksZoneLabels } from '../../design/site/location-labels.ts';
import {
  gapsOfConfigFiles,
  unfilledValuesOf,
  type OpenValue,
} from '../../design/site/open-values.ts';
import { hasTwoDownloads, type BundleDownload } from '../config-files/download.ts';

/** The values that `download` needs beyond `unfilledValuesOf`. */
export function gapsOfDownload(
  index: TopologyIndex,
  download: BundleDownload,
): readonly OpenValue[] {
  if (download === 'configs' && hasTwoDownloads(index.topology)) return gapsOfConfigFiles(index);
  // Without zone labels, every installation of a new cluster stops.
  return lacksZoneLabels(index) && !isRunningCluster(index.topology)
    ? gapsOfConfigFiles(index).filter(({ what }) => what === 'node-label')
    : [];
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
