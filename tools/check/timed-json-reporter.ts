import { readFileSync, writeFileSync } from 'node:fs';
import { JsonReporter } from 'vitest/node';

/**
 * Vitest's JSON report, with `seconds` for each file. Its own `startTime` and `endTime` omit imports
 * and `beforeAll`, where many files spend most of their time.
 */
export default class TimedJsonReporter extends JsonReporter {
  /**
   * @override
   * @param {readonly import('vitest/node').TestModule[]} files
   */
  async onTestRunEnd(files) {
    await super.onTestRunEnd(files);
    const { json } = /** @type {{ json: string }} */ (this.ctx.config.outputFile);
    const report = JSON.parse(readFileSync(json, 'utf8'));
    for (const [at, file] of files.entries()) {
      const { collectDuration, duration } = file.diagnostic();
      report.testResults[at].seconds = (collectDuration + duration) / 1000;
    }
    writeFileSync(json, JSON.stringify(report));
  }
}
