import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { buildDesignBundleInSteps } from '../../bundle/design-bundle.ts';
import { inLanguage } from '../../design/model/message.ts';
import { howFarTested } from '../../design/model/releases/tried.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planReport } from './plan-report.ts';
import { requiredLanguageCases } from '../../testing/texts/may-lack-chinese.ts';

const design = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

const endings = requiredLanguageCases(['en', '.md'], ['zh', '.zh-CN.md']);

describe.each(endings)(
  'the sentence on how far installing was tested, in %s',
  (language, ending) => {
    const countIn = (text = ''): number =>
      text.split(inLanguage(howFarTested, language)).length - 1;

    it.each(['README', 'docs/first-cluster'])('is once in %s', (page) => {
      const file = new URL(`../../../${page}${ending}`, import.meta.url);
      expect(countIn(readFileSync(file, 'utf8'))).toBe(1);
    });

    it.each(['kubeadm', 'k3s', 'talos', 'kubespray'] as const)(
      'is once in both zips for %s',
      (installer) => {
        const counts = (['configs', 'installer'] as const).map((download) => {
          const { files } = runToEnd(
            buildDesignBundleInSteps(design().cluster({ installer }).build(), language, {
              download,
            }),
          );
          const readme = files.find(({ path }) => path === 'README.md')?.content;
          return readme?.match(/tested only in a lab|只在实验环境中测试过/g)?.length;
        });
        expect(counts).toEqual([1, 1]);
      },
    );

    it('is once in a plan', () => {
      const plan = checkedPlan(design().build(), design().cluster({ auditLog: true }).build());
      expect(countIn(planReport(plan, { from: 'a', to: 'b' }, language))).toBe(1);
    });
  },
);
