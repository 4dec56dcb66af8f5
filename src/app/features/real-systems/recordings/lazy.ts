import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadTraceReport = () => import('./index.js');

export const TraceReportPanel = lazyComponent(
  async () => (await loadTraceReport()).TraceReportPanel,
);
export const ReplacedWrongStepNotice = lazyComponent(
  async () => (await loadTraceReport()).ReplacedWrongStepNotice,
  null,
);
