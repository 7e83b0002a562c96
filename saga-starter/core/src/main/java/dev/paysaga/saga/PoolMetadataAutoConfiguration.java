package dev.paysaga.saga;

import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;

/**
 * Keeps the metrics {@code jdbc.connections.*} of a pool that the libraries have proxied. Spring Boot would read a field of the proxy,
 * and asks the providers in the order of their declaration.
 */
@AutoConfiguration(before = DataSourceAutoConfiguration.class)
final class PoolMetadataAutoConfiguration {

    @Bean
    static DataSourcePoolMetadataProvider sagaProxiedPoolMetadata(ListableBeanFactory beans) {
        return source -> AopProxyUtils.getSingletonTarget(source) instanceof DataSource target
                ? new CompositeDataSourcePoolMetadataProvider(beans.getBeansOfType(DataSourcePoolMetadataProvider.class)
                                .values())
                        .getDataSourcePoolMetadata(target)
                : null;
    }
}
