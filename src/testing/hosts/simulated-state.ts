/** Saves and restores the files of `simulatedHosts`, because installing them again takes seconds. */
import * as fs from 'node:fs';
import path from 'node:path';

interface Hosts {
  /** The folder `bundle`, which is next to the folder `hosts`. */
  readonly folder: string;
}

const savedFolders = ['hosts', 'bundle'];

/**
 * Reads the hosts and their bundle into memory. Returns a function that writes them back, or to
 * other simulated hosts of the same design.
 */
export function saveState(source: Hosts): (target?: Hosts) => void {
  const from = path.dirname(source.folder);
  const entries = savedFolders
    .flatMap((folder) => [
      folder,
      ...fs
        .readdirSync(path.join(from, folder), { recursive: true, encoding: 'utf8' })
        .map((name) => path.join(folder, name)),
    ])
    .map((name) => {
      const file = path.join(from, name);
      const stats = fs.statSync(file);
      return { name, stats, text: stats.isFile() ? fs.readFileSync(file, 'utf8') : undefined };
    });

  return (target = source) => {
    const to = path.dirname(target.folder);
    for (const folder of savedFolders) fs.rmSync(path.join(to, folder), { recursive: true });
    for (const { name, stats, text } of entries) {
      const file = path.join(to, name);
      if (text === undefined) fs.mkdirSync(file, { mode: stats.mode });
      else {
        // Some files contain absolute paths, and `ask-host.sh` compares the times of files.
        fs.writeFileSync(file, text.replaceAll(from, to), { mode: stats.mode });
        fs.utimesSync(file, stats.atime, stats.mtime);
      }
    }
  };
}
