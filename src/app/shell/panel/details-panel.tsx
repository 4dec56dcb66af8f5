import { Suspense, useId } from 'react';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { TabList } from '../../ui/tab-list.js';
import { PanelTabContent } from './tab-content.js';

const TABS = ['story', 'inspect', 'votes', 'rules'] as const;

/** The one panel, below the logs. */
export function DetailsPanel() {
  const { raftarium } = useApp();
  const id = useId();
  const words = useWords().tabs;
  const tab = useAppState((state) => state.tab);
  return (
    <div className="details-panel">
      <TabList
        label={words.title}
        id={id}
        controls={`${id}-panel`}
        tabs={TABS.map((name) => [name, words[name]])}
        selected={tab}
        onSelect={(name) => raftarium.selectTab(name)}
      />
      <section
        // Each tab starts at the top.
        key={tab}
        className="panel"
        role="tabpanel"
        id={`${id}-panel`}
        tabIndex={0}
        aria-labelledby={`${id}-${tab}`}
      >
        <Suspense>
          <PanelTabContent tab={tab} />
        </Suspense>
      </section>
    </div>
  );
}
