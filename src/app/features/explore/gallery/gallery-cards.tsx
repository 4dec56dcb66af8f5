import { Suspense, useState, type ReactNode } from 'react';
import { CAPABILITY_NAMES, type CapabilityName } from '../../../../core/raft/capabilities.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { capitalizeName, termColorClass } from '../../../ui/formatting.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import { OpenFileButton } from '../open-files/open-file-button.js';
import { Card } from './card.js';
import {
  ImplementerGuideDownloads,
  openFromGallery,
  TraceRecorderDownloads,
} from './lazy-destinations.js';
import { REAL_SYSTEMS, type RealSystem } from './gallery-sections.js';
import {
  STARTER_SCENARIOS,
  type NonChallengeScenarioName,
} from '../../course/scenarios/scenario-order.js';
import { COMPARISON_THUMBNAILS, SCENARIO_THUMBNAILS, type Thumbnail } from './thumbnails.js';
import { useScenarioWords } from '../../course/scenarios/words.js';

function ThumbnailStrip({ parts }: { readonly parts: Thumbnail }) {
  const { snapshot } = useScenarioWords().gallery;
  return (
    <span className="thumbnail" aria-hidden="true">
      {parts.map(({ kind, width, term = 0, label }, i) => (
        <i
          key={i}
          className={`${termColorClass(term)} ${kind === 'entry' || kind === 'snapshot' ? 'log-entry committed' : ''}`}
          data-part={kind}
          style={{ flexGrow: width }}
        >
          {kind === 'snapshot' ? snapshot : label}
        </i>
      ))}
    </span>
  );
}

function ScenarioCard({
  name,
  children,
}: {
  readonly name: NonChallengeScenarioName;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const { title } = useScenarioWords().descriptions[name];
  const isCurrent = useAppState(({ runDescription }) => runDescription?.name === name);
  return (
    <Card
      title={title}
      isCurrent={isCurrent}
      onClick={() => void openFromGallery(raftarium, { start: name })}
    >
      {children}
    </Card>
  );
}

export function StarterScenarioCards() {
  const { teasers } = useScenarioWords().gallery;
  return (
    <ul className="cards first-scenarios">
      {STARTER_SCENARIOS.map((name) => (
        <ScenarioCard key={name} name={name}>
          <ThumbnailStrip parts={SCENARIO_THUMBNAILS[name]} />
          <span>{teasers[name]}</span>
        </ScenarioCard>
      ))}
    </ul>
  );
}

export function TopicScenarioCards({
  names,
}: {
  readonly names: readonly NonChallengeScenarioName[];
}) {
  const { descriptions } = useScenarioWords();
  return (
    <ul className="cards">
      {names.map((name) => (
        <ScenarioCard key={name} name={name}>
          <span>{descriptions[name].about}</span>
        </ScenarioCard>
      ))}
    </ul>
  );
}

/** One card for each capability. Those without a picture show only their names. */
export function CapabilityComparisonCards() {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(capabilityWords);
  const card = (name: CapabilityName, children?: ReactNode) => (
    <Card
      key={name}
      title={capitalizeName(words.names[name])}
      onClick={() => raftarium.setComparison(name)}
    >
      {children}
    </Card>
  );
  const large = CAPABILITY_NAMES.filter((name) => name in COMPARISON_THUMBNAILS);
  const small = CAPABILITY_NAMES.filter((name) => !large.includes(name));
  return (
    <>
      <ul className="cards">
        {large.map((name) => card(name, <ComparisonSummary name={name} />))}
      </ul>
      <ul className="cards names-only">{small.map((name) => card(name))}</ul>
    </>
  );
}

function ComparisonSummary({ name }: { readonly name: CapabilityName }) {
  const { does, halves } = useLocalizedCatalog(capabilityWords);
  const thumbnails = COMPARISON_THUMBNAILS[name];
  return (
    <>
      <span>{does[name]}</span>
      {thumbnails !== undefined && (
        <span className="thumbnail-pair" aria-hidden="true">
          {halves.without} <ThumbnailStrip parts={thumbnails.without} />
          {halves.with} <ThumbnailStrip parts={thumbnails.with} />
        </span>
      )}
    </>
  );
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function RealSystemCards() {
  const { raftarium } = useApp();
  const { gallery, recorded } = useScenarioWords();
  const share = useLocalizedCatalog(shareWords);
  const [showsGuide, setShowsGuide] = useState(false);
  function open(name: RealSystem): void {
    if (name === 'own') return setShowsGuide(!showsGuide);
    if (name !== 'connect') return void openFromGallery(raftarium, { recording: name });
    raftarium.toggleSheet(null);
    raftarium.offerToAttach('');
  }
  return (
    <>
      <ul className="cards real-systems">
        {REAL_SYSTEMS.filter((name) => name !== 'connect' || !isEmbedded()).map((name) => {
          const { title, about } = { ...gallery.real, ...recorded.descriptions }[name];
          return (
            <Card
              key={name}
              title={title}
              isExpanded={name === 'own' ? showsGuide : undefined}
              onClick={() => open(name)}
            >
              <span>{about}</span>
            </Card>
          );
        })}
      </ul>
      {showsGuide && (
        <div className="own-raft stack" ref={reveal}>
          <p>
            {share.ownRaft.check} <code>raftarium check -- ./your-server</code>
          </p>
          <p>
            {share.ownRaft.watch} <code>raftarium cluster -- ./your-server</code>
          </p>
          <p>{share.ownRaft.record}</p>
          <Suspense>
            <TraceRecorderDownloads />
          </Suspense>
          <div className="row">
            <OpenFileButton>{gallery.openRecording}</OpenFileButton>
            <Suspense>
              <ImplementerGuideDownloads />
            </Suspense>
          </div>
        </div>
      )}
    </>
  );
}
