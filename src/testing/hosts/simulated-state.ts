/** Saves and restores the files of `simulatedHosts`, because installing them again takes seconds. */
import * as fs from 'node:fs';
import path from 'node:path';

interface Hosts {
  /** The folder `bundle`, which is next to the folder `hosts`. */
  readonly folder: string;
}

/** The files and folders of the hosts and their bundle, by their path in `root`. */
function entriesIn(root: string) {
  const names = ['hosts', 'bundle'].flatMap((folder) =>
    fs
      .readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
      .map((name) => path.join(folder, name)),
  );
  return new Map(
    names.map((name) => {
      const file = path.join(root, name);
      const stats = fs.statSync(file);
      return [name, { stats, text: stats.isFile() ? fs.readFileSync(file, 'utf8') : undefined }];
    }),
  );
}

/**
 * Reads the hosts and their bundle into memory. Returns a function that writes them back, or to
 * other simulated hosts of the same design. It writes only the files that differ.
 */
export function saveState(source: Hosts): (target?: Hosts) => void {
  const from = path.dirname(source.folder);
  const saved = entriesIn(from);

  return (target = source) => {
    const to = path.dirname(target.folder);
    // Some files contain absolute paths.
    const moved = (text?: string) => text?.replaceAll(from, to);
    for (const [name, { stats, text }] of entriesIn(to)) {
      const wanted = saved.get(name);
      const isSame = wanted?.stats.mode === stats.mode && moved(wanted.text) === text;
      if (!isSame) fs.rmSync(path.join(to, name), { recursive: true, force: true });
    }
    for (const [name, { stats, text }] of saved) {
      const file = path.join(to, name);
      if (!fs.existsSync(file)) {
        if (text === undefined) fs.mkdirSync(file, { mode: stats.mode });
        else fs.writeFileSync(file, moved(text) ?? '', { mode: stats.mode });
      }
      // `ask-host.sh` compares the times of files.
      fs.utimesSync(file, stats.atime, stats.mtime);
    }
  };
}
