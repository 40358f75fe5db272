/**
 * Median round trips between Azure regions in milliseconds, from the row to the column, in the 30 days
 * up to 2 July 2026. Source: Microsoft, “Azure network round-trip latency statistics”,
 * https://learn.microsoft.com/azure/networking/azure-network-latency (MicrosoftDocs/azure-docs at
 * 0185e938). These are large regions of three continents. Nobody stretches etcd across oceans.
 */
const continents: readonly Readonly<Record<string, readonly number[]>>[] = [
  {
    'France Central': [0, 17, 13, 12, 21, 30, 30, 40, 19, 10],
    'Switzerland North': [17, 0, 17, 9, 8, 27, 28, 35, 31, 24],
    'West Europe': [19, 23, 0, 17, 29, 26, 27, 33, 21, 17],
    'Germany West Central': [12, 9, 11, 0, 14, 23, 23, 29, 26, 17],
    'Italy North': [21, 8, 21, 14, 0, 26, 32, 37, 35, 27],
    'Poland Central': [31, 27, 23, 23, 27, 0, 28, 26, 35, 30],
    'Norway East': [31, 28, 22, 22, 33, 28, 0, 13, 28, 24],
    'Sweden Central': [38, 33, 26, 28, 37, 24, 12, 0, 32, 30],
    'North Europe': [21, 33, 17, 28, 38, 36, 29, 35, 0, 13],
    'UK South': [11, 24, 12, 17, 28, 29, 24, 32, 13, 0],
  },
  {
    'East US': [0, 9, 33, 24, 41, 76, 61, 23],
    'East US 2': [10, 0, 33, 24, 33, 70, 56, 22],
    'Central US': [29, 32, 0, 15, 26, 40, 45, 29],
    'North Central US': [20, 23, 15, 0, 38, 47, 53, 19],
    'South Central US': [36, 31, 26, 38, 0, 55, 22, 53],
    'West US 2': [79, 74, 45, 51, 59, 0, 46, 64],
    'West US 3': [57, 54, 43, 52, 21, 40, 0, 70],
    'Canada Central': [19, 22, 29, 19, 54, 60, 72, 0],
  },
  {
    'Japan East': [0, 11, 30, 49, 72],
    'Japan West': [11, 0, 19, 48, 66],
    'Korea Central': [31, 20, 0, 39, 65],
    'East Asia': [49, 49, 39, 0, 34],
    'Southeast Asia': [74, 69, 68, 40, 0],
  },
];

export const azureRegions: readonly string[] = continents.flatMap((each) => Object.keys(each));

/** Normalises a region name, because Azure writes both `West Europe` and `westeurope`. */
const regionKey = (name: string): string => name.toLowerCase().replaceAll(/[\s_-]/g, '');

/**
 * Returns the round-trip time in ms between two Azure regions, in the slower direction. Undefined
 * if the table does not have the pair.
 */
export function azureRoundTrip(one: string, other: string): number | undefined {
  for (const continent of continents) {
    const names = Object.keys(continent).map(regionKey);
    const [a, b] = [names.indexOf(regionKey(one)), names.indexOf(regionKey(other))];
    const rows = Object.values(continent);
    if (a >= 0 && b >= 0 && a !== b) return Math.max(rows[a]![b]!, rows[b]![a]!);
  }
  return undefined;
}
