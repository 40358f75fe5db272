import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planTablePaste } from '../../design/lists/plan-table.ts';
import { readTable } from '../../design/lists/read-table.ts';
import { renderMessage } from '../../design/model/message.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import { parseHostList } from '../configs/tools/read-list.ts';

const hostLineForms = fc.constantFrom(
  'master% 10.0.0.%',
  '10.0.0.% master%',
  'master% fd00::%',
  'master%',
  'master% (10.0.0.%)',
  'master%: 10.0.0.%',
  'master% - 10.0.0.%',
  'k3s-server-%\t10.0.0.%',
  'box%, master, 10.0.0.%',
  'box% 10.0.0.% (master)',
);
const bullets = fc.constantFrom('', '- ', '  ', '  * ', '%. ');
const threeLines = (form: string) => ['1', '2', '3'].map((at) => form.replaceAll('%', at));

it('keeps the headings of notes, whatever else the notes say', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('%:', '## %', '**%**', '%', '=== % ===', '%\n-----', '% (basement):'),
      bullets,
      hostLineForms,
      fc.constantFrom('', 'Office k3s\n\n', '# Lab\nBuilt in May, see the wiki.\n'),
      fc.constantFrom('', 'Gateway: 10.0.0.254', 'Ask the network team before any reboot!'),
      fc.constantFrom(' ', '\u00A0'),
      async (heading, bullet, form, top, end, space) => {
        const [one, two, three] = threeLines(bullet + form);
        const [dell, hp] = ['Dell R720', 'HP DL360'].map((name) => heading.replace('%', name));
        const text = [top + dell, one, two, '', hp, three, '', end].join('\n');
        const { hosts, failureDomains, checks } = designFromPastedHosts(
          text.replaceAll(' ', space),
        );
        // The comments of a hosts file become a question instead of locations.
        const groups = hosts.map(
          (host) =>
            failureDomains.find(({ id }) => id === host.failureDomain)?.name ??
            checks.unknown?.find(({ element, cell }) => element === host.id && cell)?.cell,
        );
        expect([
          ['Dell R720', 'Dell R720', 'HP DL360'],
          ['comment-of-master1', 'comment-of-master1', 'comment-of-master3'],
        ]).toContainEqual(groups);
        expect(
          checks.leftOut?.filter(({ kind }) => !/^guessed-(?:line|apart)$/.test(kind)) ?? [],
        ).toEqual([]);
      },
    ),
    { numRuns: 300 },
  );
});

const listForms = fc.oneof(
  fc.tuple(bullets, hostLineForms).map((parts) => threeLines(parts.join(''))),
  fc.constantFrom(
    ['name,ip,role', ...threeLines('master%,10.0.0.%,master')],
    ['name\tip', ...threeLines('master%\t10.0.0.%')],
    ['NAME      IP', ...threeLines('master%   10.0.0.%')],
    ['| name | ip |', '|---|---|', ...threeLines('| master% | 10.0.0.% |')],
  ),
);

it('asks about a sentence above or below a list of any form', async () => {
  await fc.assert(
    fc.property(
      listForms,
      fc.constantFrom(
        'All three are VMs on the old Dell.',
        'all VMs on the Dell',
        'Note: @1 and @2 share one host, for now',
        '@1 and @2 are in the same rack',
        '三台都在同一台物理机上',
      ),
      fc.constantFrom('', '# ', '> '),
      fc.boolean(),
      async (lines, sentence, mark, isAbove) => {
        const note = mark + sentence.replaceAll('@', /([\w-]*[rx-])3/.exec(lines.join())![1]!);
        const text = (isAbove ? [note, '', ...lines] : [...lines, '', note]).join('\n');
        const design = designFromPastedHosts(text);
        expect(design.hosts).toHaveLength(3);
        expect(design.checks.leftOut).toMatchObject([
          { kind: 'guessed-line', about: String(isAbove ? 1 : lines.length + 2) },
        ]);
      },
    ),
    { numRuns: 300 },
  );
});

it('neither asks about a title nor stores a password from a note', async () => {
  await fc.assert(
    fc.property(listForms, async (lines) => {
      const text = lines.join('\n');
      expect(designFromPastedHosts(`Office cluster\n\n${text}`)).toEqual(
        designFromPastedHosts(text),
      );
      for (const note of ['Log in everywhere as root / hunter2', 'The password of all is hunter'])
        expect(JSON.stringify(designFromPastedHosts(`${text}\n\n${note}`))).not.toMatch('hunt');
    }),
    { numRuns: 30 },
  );
});

it('gives the same design if a list is pasted twice, at once or after Apply', async () => {
  await fc.assert(
    fc.property(listForms, fc.constantFrom('', '\n', '\nvip 10.0.0.9\n'), async (lines, end) => {
      const text = lines.join('\n') + end;
      const design = designFromPastedHosts(text);
      expect(designFromPastedHosts(text + text)).toEqual(design);
      const reading = readTable(text);
      const plan =
        reading.ok && planTablePaste(design, parseHostList(reading.table, {}, design).rows);
      expect(plan && plan.after).toBe(design);
    }),
  );
});

it.each([
  'masters are cp-a 10.0.0.1, cp-b 10.0.0.2 and cp-c 10.0.0.3, all bare metal\nand workers?',
  '机器如下：\nmaster三台：10.0.0.1、10.0.0.2、10.0.0.3\n都是物理机',
])('asks for one host in each line instead of %j', (text) => {
  const reading = readTable(text);
  expect(!reading.ok && renderMessage(reading.message, 'en')).toContain('one host per line');
});
