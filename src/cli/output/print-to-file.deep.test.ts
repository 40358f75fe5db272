import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it.each(['md', 'txt', 'json', 'sarif'])('says why `check -o x.%s` exits with 1', async (ending) => {
  expect(await runCli(`check stacked-3-zones --fail-on unknown -o x.${ending}`)).toEqual({
    status: 1,
    out: '',
    err: expect.stringMatching(
      `^Wrote x.${ending}\nCheck failed because --fail-on unknown does not allow placeholders, .*\n$`,
    ),
  });
});

it('points to the file if another command exits with 1', async () => {
  expect(await runCli('diff stacked-3-zones cloud-3-zones -o d.md')).toMatchObject({
    status: 1,
    err: 'Wrote d.md\nExit code 1. See the result in d.md.\n',
  });
});

it('adds nothing at exit 0', async () => {
  expect(await runCli('check stacked-3-zones -o ok.md')).toMatchObject({
    status: 0,
    err: 'Wrote ok.md\n',
  });
});
