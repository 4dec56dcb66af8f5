/** Presenter mode. */
export const enPresenter = {
  plan: {
    intro:
      'Play with the cluster, and then add your run here. It becomes a series of stops that you can edit, present and print.',
    addRun: 'Add my current run',
    addOther: 'Add a scenario, lesson or link',
    addOpenClass: 'Add the items of the open class',
    untitled: 'My run',
    separator: ', ',
    kinds: {
      run: 'Your example',
      logs: 'Your logs',
      lesson: 'Lesson',
      scenario: 'Scenario',
      comparison: 'Comparison',
    },
    stops: 'Stops',
    stopOf: (number: number, count: number) => `Stop ${number} of ${count}`,
    betweenStops: 'There is no stop at this moment. Add one to type your own text.',
    withoutStops: 'This item has no stops to edit. Click Present to see it as your class will.',
    picture: 'Picture of the selected moment',
    headline: 'Headline',
    explanation: 'Explanation',
    places: { start: 'Title page', end: 'End' },
    moreText: 'More text',
    shortTexts: { watch: 'Headline on the way to this stop', name: 'Name on the timeline' },
    restore: 'Restore the text',
    deleteStop: 'Delete stop',
    addStop: 'Add a stop here',
    stepBack: 'Step back',
    stepForward: 'Step forward',
    openAsRun: 'Continue this run',
    putBack: (title: string) => `Put my run back into “${title}”`,
    links: 'Get a link',
    itemLink: 'Link to this item alone',
    itemEmbed: 'Code that embeds this item',
    copyCode: 'Copy code',
    opening: 'Opening…',
    notices: {
      stopDeleted: 'The stop was deleted.',
      itemRemoved: 'The item was removed.',
      stopsReplaced:
        'The stops after your change are new. Undo adds the earlier version to the plan.',
      lastStop:
        'A run needs at least one stop after its title. Add another stop first, or remove the item.',
      tooManyStops: 'This run cannot have more stops. Delete one first.',
      textFull: 'This field is full. Shorten the text, or continue it at another stop.',
      notSimulated:
        'A class cannot contain a recording or real servers. Add a simulated run instead.',
      runTooLong:
        'This run is too long for a class. Save it as a file from Share, or make a shorter run.',
      classTooLong:
        'This class is too long for a link. You can still present and print it. To share it, remove an item.',
      notSaved: 'Your browser could not save the plan. Copy its link before you close this tab.',
    },
    itemTooLong: (title: string) =>
      `“${title}” is too long to present or link. Your text is saved. Shorten it, or delete some stops.`,
    what: 'Lesson or scenario',
    lessons: 'Lessons',
    add: 'Add',
    earlier: (title: string) => `Move “${title}” up`,
    later: (title: string) => `Move “${title}” down`,
    remove: (title: string) => `Remove “${title}”`,
    link: 'Link to this class',
    copy: 'Copy link',
    copied: 'Copied',
    start: 'Present',
  },
  ownItem: {
    link: 'Or paste a link to your own run, logs or lesson',
    title: 'Title',
    hideAnswers: 'Hide the answers at first',
    add: 'Insert link',
    notALink:
      'This is not a link to your own run, logs or lesson. Open your example, and copy its link from Share. Built-in lessons and scenarios are in the list above.',
    remote:
      'This link loads a file from a server, so it would not work offline. For a lesson, open the link, and copy a new one from Share.',
    tooLong:
      'This example would make the link to the class too long. Remove another example, or plan a second class.',
  },
  presenterWindow: {
    title: 'Lecturer’s window · Raftarium',
    now: 'Now',
    next: 'Next',
    notes: 'Notes',
    question: 'Question',
    answer: 'Answer',
    whatItShows: 'What it shows',
    skip: 'Skip to the next stop',
    alone:
      'The projector window is loading or was closed. These controls will work again once it is open.',
    order: 'This class',
  },
  end: 'End of class',
  black: 'Black screen. Press any key to return.',
};

export type PresenterWords = typeof enPresenter;
