import { Suspense } from 'react';
import { shareWords } from '../../../i18n/catalogs/share.js';
import { useCatalogWords } from '../../ui/app-context.js';
import { isEmbedded } from '../../ui/is-embedded.js';
import { ScenarioList } from '../../features/scenarios/lazy.js';
import { OpenFileButton } from '../../features/share/open-file-button.js';
import { TraceRecorderDownloads } from '../../features/share/recorder-downloads.js';
import { ClusterSetupForm } from '../../features/capabilities/cluster-setup.js';

/** The setup of the run. In a frame, which has no bar, it also contains the other scenarios. */
export function RunSetupSheet() {
  return (
    <div className="run-sheet">
      <div>
        <ClusterSetupForm />
        <OpenTraceRow />
      </div>
      {isEmbedded() && (
        <Suspense>
          <ScenarioList />
        </Suspense>
      )}
    </div>
  );
}

/** Opens a run recorded by another Raft. */
function OpenTraceRow() {
  const { openOwn } = useCatalogWords(shareWords);
  return (
    <div className="row own-run">
      <OpenFileButton>{openOwn}</OpenFileButton>
      <TraceRecorderDownloads />
    </div>
  );
}
