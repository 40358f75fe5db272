import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { designFileText } from '../../design/persistence/rewrite-document.ts';
import { escapeNonAscii } from '../../format/svg-element.ts';
import { topology } from '../../testing/topology-builder.ts';
import { readChecksum } from '../output/diagram-checksum.ts';
import { folderWithDesign } from '../testing/design-folder.ts';
import { runCli } from '../testing/run-here.ts';
import { viewNames } from '../render/view-arguments.ts';

const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
const { at, quorate } = folderWithDesign(design);

describe('quorate render', () => {
  it('writes every format by file extension, and reads the pictures again', async () => {
    for (const extension of ['svg', 'png', 'pdf', 'html', 'adoc']) {
      const file = at(`out.${extension}`);
      const written = await quorate(
        'render',
        at('ha.topology.json'),
        '--view',
        'etcd',
        '--design',
        '-o',
        file,
      );
      expect(written).toEqual({ status: 0, out: '', err: `Wrote ${file}\n` });
      const read = await quorate('import', file, '-o', at(`${extension}.topology.json`));
      expect(read.status).toBe(0);
      expect(readFileSync(at(`${extension}.topology.json`), 'utf8')).toBe(
        designFileText('a.json', design),
      );
      const { out } = await quorate('render', file);
      expect(out).toMatch(/^---\ntitle: .*\n---\nflowchart TD\n/);
      expect(out).not.toContain('quorate1:');
    }
  });

  it('includes the design only on request, and warns if that undoes --no-addresses', async () => {
    for (const options of ['', '--design --no-design'])
      expect((await runCli(`render single-master ${options}`)).out).not.toContain('quorate1:');
    const asked = await runCli('render single-master --design --no-addresses');
    expect(asked.out).toContain('quorate1:');
    expect(asked.err).toContain('embedded in it, including all addresses');
    expect((await runCli('render single-master --no-addresses')).err).toBe('');
  });

  it('uses the view options', async () => {
    const file = at('ha.topology.json');
    const drawn = async (...args: string[]): Promise<string> =>
      (await quorate('render', file, ...args)).out;
    expect(await drawn('--direction', 'LR')).toMatch(/^flowchart LR\n/m);
    expect(await drawn('--detail', 'roles')).not.toContain('scheduler');
    expect(await drawn('--group', 'zone')).toContain('in zone-a');
    expect(await drawn('--addresses')).toContain('master-1<br/>10.0.0.13');
    for (const view of viewNames) {
      const text = await drawn('--view', view, '--no-addresses');
      expect(text).not.toContain('10.0.0.');
      // These views name no master.
      const isWithoutMasters = ['context', 'network', 'services'].includes(view);
      expect(text).toMatch(isWithoutMasters ? /./ : /master-1|all masters/);
    }
    expect(await drawn()).toContain('quorate-verdict[');
    expect(await drawn('--no-title')).not.toMatch(/^title:|quorate-verdict|Survives|Fails/m);
    expect(await drawn('--no-colours')).not.toContain('#f96');
    expect(await drawn('--format', 'hugo')).toMatch(/^```mermaid\n[^`]*```\n$/);
  });

  it.each([
    [['--format', 'gif'], '--format gif: choose one of mermaid'],
    [['--detail', 'all'], '--detail all: choose one of roles'],
    [['--format', 'png'], 'Specify the output file with -o'],
    [['--format', 'png', '--theme', 'both', '-o', 'x'], 'Choose light or dark'],
    [['--theme', 'dark'], 'the viewer chooses the colours'],
    [['--format', 'svg', '--scale', '2'], 'works only with png and pdf'],
    [['--format', 'png', '--scale', '9', '-o', 'x'], '--scale 9'],
    [['second.json'], 'Specify only one design file'],
  ])('refuses %j and says what to do', async (args, expected) => {
    const { status, err } = await quorate('render', at('ha.topology.json'), ...args);
    expect(status).toBe(2);
    expect(err).toContain(expected);
    expect(err.trim().split('\n')).toHaveLength(1);
  });

  it('reports a picture without a design', async () => {
    await quorate('render', at('ha.topology.json'), '-o', at('x.svg'));
    const { status, err } = await quorate('check', at('x.svg'));
    expect(status).toBe(2);
    expect(err).toMatch(/does not contain a Quorate design.*Embed the design.*--design/);
  });
});

describe('quorate render --view canvas', () => {
  const render = (...args: string[]) =>
    quorate('render', at('ha.topology.json'), '--view', 'canvas', ...args);

  it('writes pictures that open as the same design', async () => {
    for (const extension of ['svg', 'png', 'pdf', 'html']) {
      const file = at(`out.${extension}`);
      expect(await render('--design', '-o', file)).toEqual({
        status: 0,
        out: '',
        err: `Wrote ${file}\n`,
      });
      const { status, out } = await quorate('diff', at('ha.topology.json'), file);
      expect({ status, out }).toEqual({ status: 0, out: 'No differences\n' });
      expect((await render('-o', file, '--theme', 'dark')).status).toBe(0);
    }
  });

  it.each([
    ['markdown', 'page.md', /^!\[test\. Survives .* 3 masters, 3 etcd members\.\]\(page\.svg\)\n$/],
    ['asciidoc', 'page.adoc', /^image::page\.svg\["test\. Survives .*"\]\n$/],
    [
      'hugo',
      'page.md',
      /^---\ntitle: "test"\n---\n\n\{\{< figure src="\.\.\/page\.svg" alt=`.*` >\}\}\n$/,
    ],
    ['hugo', 'index.md', /^---\n.*\n---\n\n\{\{< figure src="index\.svg" alt=`.*` >\}\}\n$/],
  ])('writes a %s page %s that refers to the picture beside it', async (format, file, text) => {
    const args = ['--design', '--format', format, '-o', at(file)];
    const picture = at(file.replace(/\w+$/, 'svg'));
    expect((await render(...args)).err).toBe(`Wrote ${at(file)}\nWrote ${picture}\n`);
    expect(readChecksum(readFileSync(at(file))).rest.toString()).toMatch(text);
    expect((await quorate('diff', at('ha.topology.json'), picture)).status).toBe(0);
    expect((await render(...args, '--no-workers')).status).toBe(0);
    writeFileSync(at(file), '# My page\n');
    expect((await render(...args)).status).toBe(2);
  });

  it('draws failures, and only what is asked for', async () => {
    const { out } = await render('--fail', 'host:master-1', '--no-title', '--no-addresses');
    expect(out).toContain('needs 2 of 3 &#183; 2 up');
    const verdict = 'Until master-1 recovers, one more failure could take the API down.';
    expect(out).not.toContain(verdict);
    expect((await render('--fail', 'host:master-1')).out).toContain(verdict);
    expect(out).not.toContain('>10.0.0.11<');
    const { out: cut } = await render('--isolate', 'zone-b');
    expect(cut).toContain('>zone-b &#183; isolated<');
    expect(cut).toContain('From zone-b: the API goes down.');
    const { out: zone } = await render('--only', 'zone:zone-a', '--language', 'zh');
    expect(zone).toContain('>master-1<');
    expect(zone).not.toContain('>master-2<');
    expect(zone).toContain(escapeNonAscii('3 个中需 2 个'));
  });

  it.each([
    [['--format', 'markdown'], 'Specify the page file with -o'],
    [['--format', 'mermaid'], 'or choose another view'],
    [['-o', 'x.mmd'], 'or choose another view'],
    [['--format', 'png'], 'Specify the output file with -o'],
    [['--format', 'pdf', '--theme', 'both', '-o', 'x'], 'Choose light or dark'],
    [['--format', 'svg', '--scale', '2'], 'works only with png and pdf'],
    [['--detail', 'roles'], '--detail does not work with --view canvas'],
    [['--format', 'markdown', '-o', 'x.svg'], 'Choose another name for the page'],
    [['--view', 'etcd', '--no-legend'], '--no-legend works only with --view canvas'],
  ])('refuses %j and says what to do', async (args, expected) => {
    const { status, err } = await render(...args);
    expect(status).toBe(2);
    expect(err).toContain(expected);
    expect(err.trim().split('\n')).toHaveLength(1);
  });
});
