import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { AjvJsonSchemaValidator } from '@modelcontextprotocol/server/validators/ajv';
import { expect, it } from 'vitest';
import { templates } from '../../src/design/model/templates/registry.ts';
import { commandLine } from './command-line.ts';

const { folder, quorate, fromTemplate } = commandLine();

it('prints a schema that accepts every template, and rejects a wrong value', async () => {
  const { out } = await quorate(['schema']);
  const validate = new AjvJsonSchemaValidator().getValidator(JSON.parse(out) as object);
  for (const { build } of templates) {
    const design = build();
    expect(validate(design)).toMatchObject({ valid: true });
    expect(validate({ ...design, cluster: { apiServerPort: 'high' } }).valid).toBe(false);
  }
});

it('keeps the name of the schema in a file that is edited', async () => {
  const file = await fromTemplate('single-master');
  const read = (): string => readFileSync(path.join(folder, file), 'utf8');
  const start = '{\n  "$schema": "./topology.schema.json",';
  writeFileSync(path.join(folder, file), start + read().slice(1));
  expect((await quorate(['edit', file, '--put', 'w1 worker'])).status).toBe(0);
  expect(read().startsWith(start)).toBe(true);
});
