import { readFileSync, writeFileSync } from 'node:fs';
import { JsonReporter, type TestModule } from 'vitest/node';

/**
 * Vitest's JSON report, with `seconds` for each file. Its own `startTime` and `endTime` omit imports
 * and `beforeAll`, where many files spend most of their time.
 */
export default class TimedJsonReporter extends JsonReporter {
  override async onTestRunEnd(files: readonly TestModule[]) {
    await super.onTestRunEnd(files);
    const { json } = this.ctx.config.outputFile as { json: string };
    const report = JSON.parse(readFileSync(json, 'utf8'));
    for (const [at, file] of files.entries()) {
      const { collectDuration, duration } = file.diagnostic();
      report.testResults[at].seconds = (collectDuration + duration) / 1000;
    }
    writeFileSync(json, JSON.stringify(report));
  }
}
