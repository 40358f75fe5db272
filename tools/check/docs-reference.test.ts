import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { allOptions, commandLoaders } from '../../src/cli/commands.ts';
import {
  commandHelps,
  commandNames,
  commandJobs,
  type CommandName,
} from '../../src/cli/help/commands.ts';
import { describeCommand, helpTexts, optionHelpRow } from '../../src/cli/help/help.ts';
import { inLanguage, type Language } from '../../src/design/model/message.ts';
import { markdownCode, markdownFence, markdownText } from '../../src/format/markdown.ts';

const marks = /(?<=<!-- reference:start -->)[^]*(?=<!-- reference:end -->)/;
/** The options that commands share are listed once. */
const shared = allOptions('new', { options: {}, mostArguments: 0, run: async () => 0 });

type Options = typeof shared;

function optionList(name: CommandName, options: Options, language: Language): string {
  const items = Object.keys(options).map((option) => {
    const [flags, meaning] = optionHelpRow(name, option, options, language);
    return `- ${markdownCode(flags)}${language === 'zh' ? '：' : ': '}${markdownText(meaning)}`;
  });
  return items.join('\n');
}

async function commandPart(name: CommandName, language: Language): Promise<string[]> {
  const { takes, examples } = commandHelps[name];
  const all = Object.entries((await commandLoaders[name]()).options);
  const own = Object.fromEntries(all.filter(([option]) => !(option in shared)));
  return [
    `### ${markdownCode(`${name} ${takes}`.trim())}`,
    markdownText(describeCommand(name, language)),
    markdownFence(examples.map((example) => `quorate ${example}`).join('\n'), 'sh'),
    optionList(name, own, language),
  ];
}

async function reference(language: Language): Promise<string> {
  const parts = [helpTexts.design, helpTexts.status].map((text) =>
    markdownText(inLanguage(text, language)),
  );
  parts.push(optionList('schema', shared, language));
  for (const [job, title] of Object.entries(commandJobs)) {
    parts.push(`## ${markdownText(inLanguage(title, language))}`);
    for (const name of commandNames.filter((each) => commandHelps[each].job === job)) {
      parts.push(...(await commandPart(name, language)));
    }
  }
  return `\n\n${parts.filter((part) => part !== '').join('\n\n')}\n\n`;
}

it.each([
  ['docs/command-line.md', 'en'],
  ['docs/command-line.zh-CN.md', 'zh'],
] as const)('%s has the help. If not: npm run docs:reference', async (page, language) => {
  const file = path.resolve(import.meta.dirname, '../..', page);
  const generated = await reference(language);
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(marks);
  await expect(text.replace(marks, () => generated)).toMatchFileSnapshot(file);
});
