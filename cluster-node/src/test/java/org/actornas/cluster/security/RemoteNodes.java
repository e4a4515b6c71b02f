package org.actornas.cluster.security;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts nodes and closes them after each test. */
final class RemoteNodes implements AfterEachCallback {
  private final List<RemoteNode> nodes = new ArrayList<>();

  RemoteNode start(Config akka) {
    RemoteNode node = RemoteNode.start(akka);
    nodes.add(node);
    return node;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    nodes.forEach(RemoteNode::close);
  }
}
