import { Children, type ReactNode } from 'react';
import TabItem from '@theme/TabItem';
import Tabs from '@theme/Tabs';

/** Two listings of the same code: first the course's TypeScript, then Java. The reader's choice is remembered. */
export function JavaTabs({ children }: { readonly children: ReactNode }) {
  const [typescript, java] = Children.toArray(children);
  return (
    <Tabs groupId="language">
      <TabItem value="typescript" label="TypeScript model">
        {typescript}
      </TabItem>
      <TabItem value="java" label="Java">
        {java}
      </TabItem>
    </Tabs>
  );
}
