import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { commandLine } from './command-line.ts';

const { folder, quorate, fromTemplate } = commandLine();
const templates = (await quorate(['new', '--list'])).out.match(/^\S+/gm) ?? [];

describe('quorate diff with a whole bundle', () => {
  const same = { status: 0, out: expect.stringMatching(/No differences\n$/) };

  it.each(templates.filter((name) => name !== 'empty'))('finds nothing for %s', async (name) => {
    const design = await fromTemplate(name);
    for (const bundle of [`${name}-bundle`, `${name}-bundle.zip`]) {
      await quorate(['export', design, '-o', bundle]);
      expect(await quorate(['diff', design, bundle])).toMatchObject(same);
    }
  });

  it.each(['lb-on-masters', 'stacked-3-zones'])(
    'reads only the hosts of an old bundle of %s',
    async (name) => {
      const zip = path.resolve(import.meta.dirname, `../released/b786303/${name}.zip`);
      const bundle = path.join(folder, `${name}-old`);
      for (const [file, bytes] of Object.entries(unzipSync(readFileSync(zip)))) {
        mkdirSync(path.dirname(path.join(bundle, file)), { recursive: true });
        writeFileSync(path.join(bundle, file), bytes);
      }
      expect(await quorate(['diff', zip, bundle])).toMatchObject({
        ...same,
        out: (await quorate(['diff', zip, path.join(bundle, 'hosts')])).out,
      });
    },
  );

  it('finds a file that was edited below hosts/', async () => {
    const good = await fromTemplate('stacked-3-zones');
    await quorate(['export', good, '-o', 'edited']);
    const file = path.join(folder, 'edited/hosts/lb-1/etc/haproxy/haproxy.cfg');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^ *server master-3 .*\n/m, ''));
    expect(
      JSON.parse((await quorate(['diff', good, 'edited', '--format=json'])).out),
    ).toMatchObject({ same: false, hosts: [{ host: 'lb-1' }] });
  });
});
