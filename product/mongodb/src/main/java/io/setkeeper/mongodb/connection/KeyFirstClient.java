package io.setkeeper.mongodb.connection;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.jspecify.annotations.Nullable;

/**
 * A client that authenticates with the key file, and as the user only if the mongod rejects the
 * key, as with {@code clusterAuthMode: x509}. Nothing that happens to the users ends the access of
 * the key.
 *
 * <p>The driver can't change a client's credentials, and the mongod may not be up when the client
 * is opened. So the choice is made when the mongod first answers. Until then, each method throws if
 * it can't be reached.
 */
final class KeyFirstClient implements InvocationHandler {
  private final MongoClient byKey;
  private final MongoClientSettings asUser;
  private volatile @Nullable MongoClient chosen;
  private boolean isClosed;

  private KeyFirstClient(MongoClient byKey, MongoClientSettings asUser) {
    this.byKey = byKey;
    this.asUser = asUser;
  }

  static MongoClient open(
      MongodAccess access, Function<MongodAccess, MongoClientSettings.Builder> settings) {
    MongoClientSettings asUser = settings.apply(access).build();
    if (access.credentials().isEmpty() || access.keyFile().isEmpty()) {
      return MongoClients.create(asUser);
    }
    MongodAccess key = new MongodAccess(Optional.empty(), access.tls(), access.keyFile());
    return (MongoClient)
        Proxy.newProxyInstance(
            MongoClient.class.getClassLoader(),
            new Class<?>[] {MongoClient.class},
            new KeyFirstClient(MongoClients.create(settings.apply(key).build()), asUser));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().equals("close")) {
      close();
      return null;
    }
    try {
      return method.invoke(
          method.getDeclaringClass().equals(Object.class) ? this : client(), arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private MongoClient client() {
    MongoClient known = chosen;
    if (known != null) {
      return known;
    }
    try {
      byKey.getDatabase("admin").runCommand(new BsonDocument("ping", new BsonInt32(1)));
      return choose(true);
    } catch (MongoSecurityException e) {
      // A mongod that shuts down or changes its state has not judged the key.
      if (!(e.getCause() instanceof MongoCommandException)
          || e.getCause() instanceof MongoNodeIsRecoveringException) {
        throw e;
      }
      return choose(false);
    }
  }

  private synchronized MongoClient choose(boolean acceptsKey) {
    MongoClient client = chosen;
    if (client == null) {
      client = acceptsKey || isClosed ? byKey : MongoClients.create(asUser);
      chosen = client;
    }
    return client;
  }

  private synchronized void close() {
    isClosed = true;
    byKey.close();
    if (chosen != null) {
      chosen.close();
    }
  }
}
