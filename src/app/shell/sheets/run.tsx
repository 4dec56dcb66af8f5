import { Suspense } from 'react';
import { shareWords } from '../../../i18n/catalogs/share.js';
import { useWordsOf } from '../../ui/app-context.js';
import { isFramed } from '../../ui/is-embedded.js';
import { ScenarioList } from '../../features/scenarios/lazy.js';
import { OpenFile } from '../../features/share/open-file.js';
import { Recorder } from '../../features/share/recorder.js';
import { Setup } from '../../features/capabilities/setup.js';

/** The setup of the run. In a frame, which has no bar, it also contains the other scenarios. */
export function RunSheet() {
  return (
    <div className="run-sheet">
      <div>
        <Setup />
        <OwnRun />
      </div>
      {isFramed() && (
        <Suspense>
          <ScenarioList />
        </Suspense>
      )}
    </div>
  );
}

/** Opens a run recorded by another Raft. */
function OwnRun() {
  const { openOwn } = useWordsOf(shareWords);
  return (
    <div className="row own-run">
      <OpenFile>{openOwn}</OpenFile>
      <Recorder />
    </div>
  );
}
